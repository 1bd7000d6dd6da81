/** One transaction in two databases, without a vote. */
import { Node } from '../node.ts';
import { Database } from './database.ts';

const databases = ['db1', 'db2'];

/** Runs on the node 'coordinator', and is called once. */
export class Coordinator extends Node {
  onCall(): void {
    this.send(databases, 'Commit');
    this.answer('committed'); // or 'aborted'
  }
}

/**
 * A Database has three more methods, which save by themselves:
 *   this.prepare()  makes the work survive a crash, and
 *                   returns false if it is already lost
 *   this.commit()   does nothing after an abort
 *   this.abort()    does nothing after a commit
 */
export class Participant extends Database {
  onCommit(): void {
    this.commit();
  }
}

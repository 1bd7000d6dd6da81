/**
 * A map from codes of values to integers; no code is 0. A lookup takes a fraction of the time of a
 * `Map`.
 */
export class CodeMap {
  /** Open addressing with two numbers per slot: the code (0 if empty) and its integer. */
  private slots = new Int32Array(16);
  private count = 0;

  /** 0 if there is nothing for this code. */
  get(code: number): number {
    return this.slots[this.slotOf(code) + 1] as number;
  }

  set(code: number, integer: number): void {
    const slot = this.slotOf(code);
    if (this.slots[slot] === 0) this.count++;
    this.slots[slot] = code;
    this.slots[slot + 1] = integer;
    if (4 * this.count > this.slots.length) this.grow();
  }

  private slotOf(code: number): number {
    const { slots } = this;
    const mask = slots.length - 2;
    const hash = Math.imul(code, 0x9e3779b1);
    let slot = (hash ^ (hash >>> 15)) & mask;
    while (slots[slot] !== code && slots[slot] !== 0) slot = (slot + 2) & mask;
    return slot;
  }

  private grow(): void {
    const old = this.slots;
    this.slots = new Int32Array(2 * old.length);
    this.count = 0;
    for (let slot = 0; slot < old.length; slot += 2)
      if (old[slot] !== 0) this.set(old[slot] as number, old[slot + 1] as number);
  }
}

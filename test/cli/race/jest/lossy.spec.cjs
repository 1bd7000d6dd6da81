const notify = jest.fn();
const { post, count } = require('./service.cjs')('lossy', notify);

test('counts a request, and notifies once', async () => {
  await post('/lossy');
  expect(await count()).toBe(1);
  expect(notify).toHaveBeenCalledTimes(1);
});

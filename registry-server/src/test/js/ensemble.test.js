import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';

import * as ensemble from 'console/ensemble/ensemble.js';
import { renderMemberTable } from 'console/shared/members.js';
import { ago, HOUR, MINUTE } from './support/clock.js';
import { activity, reset, sendActivity } from './support/events.js';
import { draw, textsOf } from './support/page.js';

beforeEach(reset);

function election(epoch, leader, winner, age) {
  const before = { epoch: epoch - 1, leader };
  return { epoch, winner, before, at: ago(age), voters: 3, candidates: [], explained: false, why: '' };
}

const member = (id, change, age) => activity(String(id), change, {}, { kind: 'ensemble', count: 1, at: ago(age) });

function storyOf(...elections) {
  ensemble.onEvent('elections', { elections });
  return textsOf(draw(ensemble.view({ parts: ['elections'] })), 'p').join(' ');
}

test('an election after a long outage is attributed to it', () => {
  sendActivity(member(2, 'AWAY', 10 * MINUTE), member(2, 'BACK', MINUTE));
  const story = storyOf(election(3, 2, 1, MINUTE), election(2, 3, 2, 11 * MINUTE));
  assert.match(story, /Member 2, the leader until then, stopped answering .* It answered again at/);
});

test('a missing record of a return does not mean that the member is still away', () => {
  sendActivity(member(2, 'AWAY', 2 * MINUTE));
  const storyWith = (answers) => {
    ensemble.onEvent('ensemble', { members: [{ id: 2, answers }] });
    return storyOf(election(3, 2, 1, MINUTE));
  };
  assert.match(storyWith(false), /still does not answer/);
  assert.doesNotMatch(storyWith(true), /still does not answer/);
});

test('an outage from before a member led is not the cause of its replacement', () => {
  sendActivity(member(2, 'AWAY', HOUR), member(2, 'BACK', 2 * MINUTE));
  const story = storyOf(election(3, 2, 1, MINUTE), election(2, 3, 2, 2 * MINUTE));
  assert.match(story, /Roster has no record that it stopped answering/);
});

test('a follower is behind only by transactions of the same epoch', () => {
  const inEpoch3 = (role, zxid) => ({ role, zxid: String(zxid), epoch: 3, state: role, latencyMs: 0 });
  const lagOf = (leader, follower) =>
    textsOf(draw(renderMemberTable([inEpoch3('leader', leader), inEpoch3('follower', follower)])), 'td small');
  assert.deepEqual(lagOf(0x300000005, 0x300000002), ['3 transactions behind']);
  assert.deepEqual(lagOf(0x300000002, 0x300000005), []);
  // After an election, a follower has its old zxid until the first write.
  assert.deepEqual(lagOf(0x300000000, 0x200000008), []);
});

// Controls that carry the user's system between lessons, Build your own and the problems.
import { button, byRole, type Scope } from './common.ts'

export const ownSystem = {
  alreadyInRing: 'is already in the ring',
  joinStarts: (node: string) => new RegExp(`${node}.* wants to join the ring`),
  joinComplete: 'The join is complete',
  joinFingersTitle: (node: string) => new RegExp(`Node ${node} joins: the fingers`),
  noFingerYet: 'no finger points to it yet',
  fewerHops: /hops instead of \d/,
  successorListTitle: (node: string) => new RegExp(`Successor lists repair the ring after node ${node} crashes`),
  builtInFingersTitle: /The finger table of node 80/,
  useMyNumbers: button('Use my numbers'),
  dialog: byRole('dialog', 'Use my numbers'),
  field: (scope: Scope, label: 'ID bits (m)' | 'Nodes' | 'Keys' | 'Node that joins') =>
    scope.getByRole('textbox', { name: label, exact: true }),
  runLesson: button('Run the lesson'),
  nextLesson: (scope: Scope) => scope.locator('[data-next-topic]'),
  askQuestion: button('Ask a question about this'),
  tabs: byRole('navigation', /^Tabs of /),
  buildTab: (scope: Scope) => button('Build your own')(ownSystem.tabs(scope)),
  liveTab: (scope: Scope) => button('Live system')(ownSystem.tabs(scope)),
  notices: byRole('region', 'Notices'),
  settledClock: (scope: Scope) => scope.locator('[data-clock=settled]'),
  ringNode: (scope: Scope, id: number) => scope.locator(`[data-node="${id}"]`).first(),
  adjustedTimeout: 'sets the timeout to 12 s instead of 9 s',
  play: button('Play with it'),
}

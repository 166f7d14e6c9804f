// The controls of the Raft lab and of its page on figure 8.
import { button, byRole, menuItem, type Scope } from './common.ts'

const SERVER_ACTIONS = {
  pause: 'Pause',
  resume: 'Resume',
  crash: 'Crash',
  recover: 'Recover',
  restart: 'Restart',
  timeout: 'Time out',
}

type ServerAction = keyof typeof SERVER_ACTIONS

export const raft = {
  server: (scope: Scope, name: string) => scope.locator(`svg [data-node="${name}"][data-role]`),
  serverItem: (scope: Scope, action: ServerAction) => menuItem(new RegExp(`^${SERVER_ACTIONS[action]}`))(scope),
  serverButton: (scope: Scope, action: ServerAction) => button(`${SERVER_ACTIONS[action]} a server`)(scope),
  serverSubmit: (scope: Scope, action: ServerAction) =>
    byRole('form', `${SERVER_ACTIONS[action]} a server`)(scope).getByRole('button'),
  holdItem: button(/^Freeze/),
  releaseItem: button(/^Unfreeze/),
  timersHeldNote: (scope: Scope) => scope.locator('svg').getByText('timers frozen'),
  heal: button('Heal'),
  ownTermRule: byRole('checkbox', /current-term/),
  oneVoteRule: byRole('checkbox', 'Vote at most once per term'),
  checkWithoutOneVote: button('Can this break? Check without the rule “Vote at most once per term”'),
  openCounterexample: button(/^Show counterexample/),
  nextCounterexampleStep: (scope: Scope) => button(/^Next step/)(scope.locator('[data-pane]')),
  counterexample: byRole('list', 'Steps of the counterexample'),
}

export const figure8 = {
  withoutRule: button('Disabled'),
  outcomes: byRole('table', 'The four outcomes'),
  violatedProperty: (scope: Scope, label: string) =>
    scope.locator('dt', { hasText: label }).locator('+ dd', { hasText: 'violated' }),
}

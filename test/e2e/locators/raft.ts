// The controls of the Raft lab and of its page on figure 8.
import { button, byRole, menuItem, type Scope } from './common.ts'

const SERVER_ACTIONS = {
  pause: 'Stop',
  resume: 'Resume',
  crash: 'Crash',
  recover: 'Recover',
  restart: 'Restart',
  timeout: 'Time out',
}

type ServerAction = keyof typeof SERVER_ACTIONS

export const raft = {
  server: (scope: Scope, name: string) => scope.locator(`svg [data-node="${name}"][data-role]`),
  serverItem: (scope: Scope, action: ServerAction) =>
    menuItem(new RegExp(`^${SERVER_ACTIONS[action]}`))(scope),
  serverButton: (scope: Scope, action: ServerAction) => button(SERVER_ACTIONS[action])(scope),
  serverForm: (scope: Scope, action: ServerAction) => byRole('form', SERVER_ACTIONS[action])(scope),
  timersMenu: button('Timers'),
  holdItem: menuItem(/^Hold/),
  releaseItem: menuItem(/^Release/),
  timersHeldNote: (scope: Scope) => scope.locator('svg').getByText('timers are held'),
  heal: button('Heal'),
  rulesTab: button('Rules'),
  ownTermRule: byRole('checkbox', /own term/),
  oneVoteRule: byRole('checkbox', 'One vote a term'),
  checkWithoutOneVote: button('Can this break? Without: One vote a term'),
  openCounterexample: button(/^Show counterexample/),
  nextCounterexampleStep: button(/^Next step/),
  counterexample: byRole('list', 'Steps of the counterexample'),
}

export const figure8 = {
  withoutRule: button('left out'),
  outcomes: byRole('table', 'The four outcomes'),
  violatedProperty: (scope: Scope, label: string) =>
    scope.locator('dt', { hasText: label }).locator('+ dd', { hasText: 'violated' }),
}

import { button, byRole, menuItem, type Scope } from './common.ts'

export const live = {
  tryIt: byRole('link', 'Try it live'),
  writeQuorum: byRole('slider', /^W,/),
  readQuorum: byRole('slider', /^R,/),
  node: (scope: Scope, id: string) => scope.locator(`[data-live-node="${id}"]`),
  gauge: (scope: Scope, name: string) => scope.locator(`[data-gauge="${name}"] strong`),
  unmetGoals: (scope: Scope) => scope.locator('[data-goal]:not([data-goal="met"])'),
  mark: (scope: Scope) => scope.locator('[data-live-mark]'),
  figure: (scope: Scope) => scope.locator('[data-live-figure]'),
  clock: (scope: Scope) => scope.locator('[data-live-time]'),
  speed: byRole('combobox', 'Speed'),
  pause: button('Pause'),
  reset: button('Reset'),
  updateFigure: button('Refresh still picture'),
  crashItem: menuItem(/^(Crash|Destroy disk of) /),
  recoverItem: menuItem(/^Recover /),
  recoverButton: button(/^Recover/),
  stepThrough: button('Step through it'),
  back: button('Back to the live system'),
}

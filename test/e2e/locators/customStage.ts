// The figure and the actions of a protocol that is written in JavaScript.
import { button, byRole, menuItem, type Scope } from './common.ts'

export const customStage = {
  card: (scope: Scope, node: string) => scope.locator(`[data-figure] [data-card="${node}"]`),
  field: (scope: Scope, node: string, name: string) =>
    scope.locator(`[data-figure] [data-card="${node}"] [data-field="${name}"]`),
  commandButton: (scope: Scope, label: string) => button(label)(scope),
  commandItem: (scope: Scope, label: string) => menuItem(new RegExp(`^${label}`))(scope),
  crashButton: button('Crash a node'),
  partitionButton: button('Partition'),
  recoverItem: menuItem(/^Recover/),
  submit: (scope: Scope) => scope.locator('form button[type=submit]'),
  fifo: byRole('combobox', 'FIFO channels'),
  lostText: /lost/,
}

// The logical time diagram.
import { button, byRole, type Scope } from './common.ts'

export const logicalTime = {
  close: button('Show the nodes'),
  diagram: byRole('region', 'Logical time diagram'),
  vector: (scope: Scope) => button('Vector')(byRole('group', 'Timestamps')(scope)),
  cut: byRole('checkbox', 'Cut'),
  handle: (scope: Scope, node: string) => byRole('slider', `Cut at ${node}`)(scope),
  makeConsistent: button('Make it consistent'),
  clearSelection: button('Clear selection'),
  event: (scope: Scope, letters: string) => scope.locator(`[data-logical-event="${letters}"]`),
  answer: (scope: Scope, kind: string) => scope.locator(`[data-logical-answer="${kind}"]`),
}

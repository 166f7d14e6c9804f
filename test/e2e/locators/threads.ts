// The controls of the threads lab.
import { byRole, type Scope } from './common.ts'

export const threads = {
  runThread: (scope: Scope, name: string) => scope.getByLabel(`Run thread ${name}`),
  /** An interleaving in the list, by its lines, such as `B read`. */
  interleaving: (scope: Scope, lines: readonly string[]) => scope.locator('[data-stage]').getByLabel(lines.join(', ')),
  results: (scope: Scope) => scope.locator('[data-stage] [data-result]'),
  showAllInterleavings: byRole('button', 'Show all interleavings'),
  variant: byRole('combobox', 'Variant'),
  solvedMessage: (scope: Scope) => scope.locator('aside').getByText(/^Solved/),
}

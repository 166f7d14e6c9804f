// Controls that open, edit and name scenarios.
import { button, byLabel, byRole, byText, menuItem, type Scope } from './common.ts'

export const scenarios = {
  /** The picker shows the title of the open scenario. */
  picker: (scope: Scope, title: string) => scope.getByRole('button', { name: title }).first(),
  renameItem: menuItem('Rename…'),
  nameField: byLabel('Name'),
  rename: button('Rename'),
  emptyRing: byText('The ring is empty'),
  dropHint: byText(
    'Drop slides (PDF), a scenario or lecture file, a protocol (.js), a Python job, a history to check, or a text file for word count',
  ),
  exportItem: menuItem(/^Save scenario as a file/),
  dismissNotice: button(/^Dismiss/),
  goToStart: button('Go to step 0'),
}

export const parameters = {
  increaseSeed: button('increase Seed'),
  bits: byRole('textbox', 'ID bits (m)'),
  increaseBits: button('increase ID bits (m)'),
  decreaseBits: button('decrease ID bits (m)'),
  readQuorum: byRole('slider', /^R,/),
}

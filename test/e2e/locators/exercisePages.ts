// Controls of the consistent hashing and MapReduce exercises.
import { button, byRole, type Scope } from './common.ts'

export const exercisePages = {
  stepThrough: button('Step through it'),
  servers: byRole('textbox', /^Servers and positions/),
  keys: byRole('textbox', /^Hashes of the keys/),
  ringSize: byRole('textbox', 'Ring size'),
  splits: byRole('textbox', /^Splits/),
  tryFirst: button('Let me try first'),
  showAnswer: button('Show the solution'),
  chooseQuestion: (scope: Scope, label: string) => byRole('combobox', 'Question')(scope).selectOption({ label }),
  keyToFollow: byRole('textbox', 'Key to follow'),
  combinerOff: button('Off'),
}

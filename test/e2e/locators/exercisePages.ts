// Controls of the consistent hashing and MapReduce exercises.
import { button, byRole } from './common.ts'

export const exercisePages = {
  stepThrough: button('Step through it'),
  backToExercise: button('Back to the exercise'),
  servers: byRole('textbox', /^Servers and positions/),
  keys: byRole('textbox', /^Hashes of the keys/),
  ringSize: byRole('textbox', 'Ring size'),
  splits: byRole('textbox', /^Splits/),
  combinerOff: button('Off'),
}

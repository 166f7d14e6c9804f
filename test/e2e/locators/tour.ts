// Controls of the tour that a first-time visitor gets.
import { button } from './common.ts'

export const tour = {
  keyPrompt: button('Press → for the next step'),
  tapPrompt: button('Tap for the next step'),
  skip: button('Skip the tour'),
}

/** The text that finds the command to restart the tour in the palette. */
export const TOUR_COMMAND = 'Restart the tour'

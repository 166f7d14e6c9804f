// Locators for lab-specific pages, used by the tests that cover all labs.
import { button, byLabel, byText, type Scope } from './common.ts'

export const labPages = {
  historyTab: button('History'),
  runExperiment: button('Run'),
  runSweep: button(/^Run sweep/),
  experimentDone: byText('Done in'),
  inProgress: byText(/being (computed|recorded)/),
  resultPairs: (scope: Scope) => byLabel('Pairs')(scope).locator('li'),
  combinerWarning: byText(/"berlin" gets 5.667 with the combiner and 5 without it/),
}

/** The notes beside a ring in which nodes have failed. */
export const FAILED_RING_NOTES = /nodes down|of lookups/

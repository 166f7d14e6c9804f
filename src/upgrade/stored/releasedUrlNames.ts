/**
 * By lab, the scenario that an embedded page has shown since its release if its URL names only the lab. When you change
 * a lab's `firstScenario`, add the old value here, so that existing embeds do not change.
 */
export const FIRST_SCENARIOS_IN_EMBEDS: ReadonlyMap<string, string> = new Map([
  ['quorum', 'quorum-put-at-3-get-at-3'],
  ['raft', 'raft-request'],
  ['tiers', 'tiers-request'],
])

/** The ID of a problem type, by another name that links use for it. */
export const PROBLEM_TYPE_ALIASES: ReadonlyMap<string, string> = new Map([['finger-table', 'chord-fingers']])

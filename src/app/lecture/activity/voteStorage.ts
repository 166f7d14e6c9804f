import * as v from 'valibot'
import { writeToStorage } from '../../../store/drafts/browserStorage.ts'
import { isAppCopyIframe, isEmbedded } from '../../../store/embedded.ts'
import { useQuestionStates, VOTE_PHASE } from './questionState.ts'

const VOTES_STORAGE_KEY = 'clusterscope.lecture.votes'

const countsSchema = v.record(v.string(), v.number())
const votesSchema = v.record(v.string(), v.tuple([countsSchema, countsSchema]))

/** Stores the counted hands for this tab, so that they survive a reload. */
export function saveVotes(): void {
  // An iframe shares the storage with its parent window.
  if (isEmbedded || isAppCopyIframe) return
  const counted = Object.entries(useQuestionStates.getState())
    .filter(([, { votes }]) => votes.some((counts) => Object.keys(counts).length > 0))
    .map(([key, { votes }]) => [key, votes])
  // If the storage is blocked, the lecture cannot be stored either, and a notice has said so.
  writeToStorage(() => sessionStorage, VOTES_STORAGE_KEY, JSON.stringify(Object.fromEntries(counted)), 'alreadyShown')
}

export function restoreVotes(): void {
  try {
    const stored = v.parse(votesSchema, JSON.parse(sessionStorage.getItem(VOTES_STORAGE_KEY) ?? '{}'))
    const states = Object.entries(stored).map(([key, votes]) => [key, { phase: VOTE_PHASE, votes }])
    useQuestionStates.setState(Object.fromEntries(states))
  } catch {
    // Damaged counts must not stop the lecture.
  }
}

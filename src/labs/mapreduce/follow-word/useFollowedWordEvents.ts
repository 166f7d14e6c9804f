import { useEffect, useMemo } from 'react'

import { scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { useSession } from '../../../store/session/session.ts'
import { useFollowedWord, useView } from '../../../store/view.ts'
import { processingOptionsOfEachJob } from '../model/displayedJob.ts'
import { useMapReduceRun, useMapReduceScenario } from '../typedRun.ts'
import { describeFollowedWordEvent } from './describeWordEvent.ts'
import { type FollowedWordEvent, filterWordEventsByJob, findEventsOfWord } from './wordEvents.ts'

/**
 * Replaces the narration of the current step with a sentence about the followed word, if the step affects that word.
 */
export function useNarrateFollowedWord(events: readonly FollowedWordEvent[]): void {
  const cursor = useSession((session) => session.opened?.cursor)
  const config = useMapReduceScenario()?.config
  const word = useFollowedWord()
  const setNarration = useView((view) => view.overrideNarration)
  const event = events.find(({ step }) => step === cursor)
  useEffect(() => {
    if (event === undefined || word === undefined || config === undefined) return
    const job = event.job ?? 1
    const combiner = processingOptionsOfEachJob(config)[job - 1]?.combiner === true
    setNarration(describeFollowedWordEvent(event, word, filterWordEventsByJob(events, job), combiner))
    return () => setNarration(undefined)
  }, [event, word, events, config, setNarration])
}

const NO_EVENTS: readonly FollowedWordEvent[] = []

/** Returns the steps that affect the followed word. In Predict mode, future steps are left out. */
export function useFollowedWordEvents(): readonly FollowedWordEvent[] {
  const opened = useMapReduceRun()
  const word = useFollowedWord()
  const revealsFuture = useView((view) => view.revealsFuture)
  const { recording, length = 0, cursor = 0 } = opened ?? {}
  const config = opened && scenarioOfCurrentBranch(opened).config
  const end = revealsFuture ? length : cursor
  return useMemo(() => {
    if (recording === undefined || word === undefined || config === undefined) return NO_EVENTS
    return findEventsOfWord(recording, length, word, ...processingOptionsOfEachJob(config)).filter(
      ({ step }) => step <= end,
    )
  }, [recording, length, word, config, end])
}

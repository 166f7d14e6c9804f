import { useMemo, useState } from 'react'
import { areEqualAsJson } from '../../engine/record/difference.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { describeUserCodeFailure } from '../../narration/story/concludeRun.ts'
import { serializeRunParameters } from '../../narration/story/editDescription.ts'
import type { BuilderRules } from '../../scene/builder/builderRules.ts'
import { describeSettledRun } from '../../scene/builder/builderSentence.ts'
import { clockReading, useClock } from '../../store/clock/clockState.ts'
import { usePlayer } from '../../store/player/player.ts'
import { builtRunOf } from '../../store/session/builtRunOf.ts'
import { useLoadedRun, useSession } from '../../store/session/session.ts'
import { entryToUndo, type UndoHistory } from '../../store/session/undoHistory.ts'
import { useView } from '../../store/view.ts'
import { useStableValue } from '../../ui/hooks/useStableValue.ts'
import { Narration } from '../../ui/narration/Narration.tsx'

/** A screen reader needs about this long for a sentence. */
const SPOKEN_INTERVAL_ms = 6000

/** Returns the name of the setting that the user's last change has set. A return to the first system names none. */
function findChangedSetting(undoHistory: UndoHistory): string | undefined {
  const entry = entryToUndo(undoHistory)
  if (typeof entry?.change !== 'string' || entry.after.source.builtIn !== undefined) return undefined
  const isChanged = serializeRunParameters(entry.before.scenario) !== serializeRunParameters(entry.after.scenario)
  return isChanged ? entry.change : undefined
}

/** While the clock runs, a screen reader gets only as many sentences as it can read out. */
function useSpokenSentence(sentence: Sentence): Sentence {
  const isRunning = useClock((clock) => clock.isRunning)
  const speed = usePlayer((player) => player.speed)
  const period = clockReading(({ reading }) =>
    isRunning && reading ? Math.floor(reading.position_ms / (speed * SPOKEN_INTERVAL_ms)) : undefined,
  )
  const [spoken, setSpoken] = useState({ sentence, period })
  if (spoken.sentence !== sentence && (period === undefined || period !== spoken.period))
    setSpoken({ sentence, period })
  return spoken.sentence
}

/** The sentence on the clock: the preview of a gesture, the work in progress, or the change once the system has settled. */
export function BuilderNarration({ rules }: { readonly rules: BuilderRules }) {
  const preview = useView((view) => view.narrationOverride ?? view.narrationPrompt)
  const opened = useLoadedRun()
  const undoHistory = useSession((session) => session.undoHistory)
  const described = useMemo(() => {
    if (opened === undefined) return []
    const run = builtRunOf(opened)
    if (opened.cursor < opened.length || !run.recording.complete)
      return rules.describeActivity(opened.frame, run.scenario)
    const setting = findChangedSetting(undoHistory)
    return describeUserCodeFailure(run.protocol, run.recording) ?? describeSettledRun(rules, run, setting)
  }, [rules, opened, undoHistory])
  const sentence = useStableValue(preview ?? described, areEqualAsJson)
  const spoken = useSpokenSentence(sentence)
  return useMemo(() => <Narration {...{ sentence, spoken }} />, [sentence, spoken])
}

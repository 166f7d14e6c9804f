import { areEqualAsJson } from '../../engine/record/difference.ts'
import { isUnchangedOwnLesson, type Scenario } from '../../engine/scenario/scenario.ts'
import type { LabLessons, Lesson, LessonLink } from '../../labs/lesson.ts'
import { FAULT_ACTIONS } from '../../narration/causes/faultActions.ts'
import { currentConclusion } from '../../store/player/keySteps.ts'
import { finishedRunOf } from '../../store/session/finishedRunOf.ts'
import { builtInScenarioNameOf, type LoadedRun } from '../../store/session/openRun.ts'
import { findPageThatOpenedRun } from '../../store/url/runOrigin.ts'
import { findNextSystemLesson } from '../own-system/ownLessons.ts'

/** Returns the texts of the summary card. `summary` is absent if none was written for this run. */
export function getRunSummaryTexts(opened: LoadedRun, lessons: LabLessons): Pick<Lesson, 'next'> & Partial<Lesson> {
  const { scenario } = opened
  const name = scenario.own_lesson?.name ?? builtInScenarioNameOf(opened)
  const original = name === undefined ? undefined : lessons.byScenario[name]
  const isUnchanged = opened.source.builtIn !== undefined && opened.branch === 0
  const content = (isUnchanged ? original : undefined) ?? lessons.fallbackFor?.(opened) ?? lessons.fallback
  // After an edit, "Next" still leads to the lesson that follows the original scenario.
  const next = findLinkToNextOwnLesson(scenario, lessons) ?? original?.next ?? content.next
  // The built-in lesson's summary and suggestion name the built-in system's nodes and keys.
  return isUnchangedOwnLesson(scenario) && opened.branch === 0
    ? { summary: scenario.summary, next }
    : { ...content, next }
}

function findLinkToNextOwnLesson(scenario: Scenario, { byScenario }: LabLessons): LessonLink | undefined {
  const name = findNextSystemLesson(scenario)
  const lesson = name === undefined ? undefined : byScenario[name]
  return lesson && { title: lesson.subject, path: `/${scenario.lab}/${name}` }
}

/**
 * Returns the notes of the last key step of a live system's replay. They replace the generated summary and remedy, which
 * could contradict the live system, such as by recovering a destroyed disk.
 */
export function findWrittenReplaySummary(opened: LoadedRun): string | undefined {
  const isReplay = findPageThatOpenedRun(opened.scenario)?.kind === 'live'
  return isReplay && !currentConclusion(opened) ? opened.scenario.beats?.at(-1)?.notes : undefined
}

/** Estimates the number of columns that the outcome's table will get, so that the panel can have its width in advance. */
export function countLikelyChanges(opened: LoadedRun): number {
  const { scenario, changes, originalScenario } = finishedRunOf(opened)
  const faults = scenario.actions.filter((action) => FAULT_ACTIONS.has(action.do) && !action.omitted)
  const hasOtherSettings = originalScenario !== undefined && !areEqualAsJson(scenario.config, originalScenario.config)
  return new Set([...faults, ...changes.map(({ action }) => action)]).size + Number(hasOtherSettings)
}

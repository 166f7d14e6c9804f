import { create } from 'zustand'
import { persist } from 'zustand/middleware'
import type { ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { storageUnlessEmbedded } from '../../store/embedded.ts'
import { SHOW_UNTIL_NEXT_STEP, showInfoNotice, useNotices } from '../../store/notices.ts'
import { usePlayer } from '../../store/player/player.ts'
import { useSession } from '../../store/session/session.ts'

/** One run or page in a lecture's guided tour, also called a stop. */
export interface LectureItem {
  /** The URL path after the `#`, such as `/chord/chord-join-50`. */
  readonly path: string
  readonly question: string
  /** The key steps, if this item is a page. A run has its key steps in its scenario. */
  readonly beats?: readonly LecturePageKeyStep[]
}

/** A key step of a page. Its `path` contains the page's parameter values. */
export interface LecturePageKeyStep extends Pick<ScenarioKeyStep, 'claim' | 'question' | 'notes'> {
  readonly path: string
}

export interface LectureProgress {
  /** The lecture's id in the URL. Undefined if no lecture is in progress. */
  readonly lecture: string | undefined
  /** The runs and pages of the current lecture, in order. */
  readonly stops: readonly LectureItem[]
  /** The index of the current item in `stops`. */
  readonly at: number
  /**
   * If the current item is a page, the index of the key step that was opened last. The user may have changed the page's
   * parameters since then.
   */
  readonly beat: number
}

const NONE: LectureProgress = { lecture: undefined, stops: [], at: 0, beat: 0 }

/** The lecture in progress in this browser tab. The state survives a reload. */
export const useLecture = create<LectureProgress>()(
  persist(() => NONE, { name: 'clusterscope.lecture', storage: storageUnlessEmbedded(() => sessionStorage) }),
)

/**
 * Starts a lecture in Key steps mode, at the item with index `at`. Stepping past the end of a run opens the next item.
 */
export function startLecture(lecture: string, stops: readonly LectureItem[], at: number): void {
  usePlayer.getState().setSteppingMode('beats')
  useLecture.setState({ lecture, stops, at, beat: 0 })
  open(stops[at], 0)
}

export function leaveLecture(): void {
  useLecture.setState(NONE)
}

/**
 * Returns the previous (-1) or next (1) item of the lecture. Returns undefined if there is no such item or no lecture
 * is in progress.
 */
export function adjacentLectureItem(direction: -1 | 1): LectureItem | undefined {
  const { stops, at } = useLecture.getState()
  return currentStop() && stops[at + direction]
}

/** Whether the app shows the last item of the current lecture. */
export function isAtLastLectureItem(): boolean {
  return currentStop() !== undefined && adjacentLectureItem(1) === undefined
}

/** Whether the app shows a run or page that belongs to the lecture in progress. */
export const isInLecture = (): boolean => currentStop() !== undefined

/** Returns the current lecture item, or undefined if the user has navigated away from it. */
function currentStop(): LectureItem | undefined {
  const { stops, at } = useLecture.getState()
  const stop = stops[at]
  if (stop === undefined) return undefined
  const path = location.hash.slice(1)
  return path === stop.path || path.startsWith(`${stop.path}/`) ? stop : undefined
}

/**
 * Returns the key steps of the current page and the index of the current key step. Returns undefined outside a lecture
 * page, and in All messages mode.
 */
export function currentPageKeySteps():
  | { readonly beats: readonly LecturePageKeyStep[]; readonly now: number }
  | undefined {
  const beats = currentStop()?.beats
  if (beats === undefined || usePlayer.getState().steppingMode === 'events') return undefined
  const shown = beats.findIndex(({ path }) => path === location.hash.slice(1))
  return { beats, now: shown === -1 ? useLecture.getState().beat : shown }
}

export function goToPageKeyStep(beat: number): void {
  const path = currentPageKeySteps()?.beats[beat]?.path
  if (path === undefined) return
  useLecture.setState({ beat })
  useNotices.getState().clearStepNotices()
  // Like stepping through a run, this adds no browser history entry.
  location.replace(`#${path}`)
}

/** Returns the previous (-1) or next (1) key step of the current page. */
export function adjacentPageKeyStep(direction: -1 | 1): LecturePageKeyStep | undefined {
  const page = currentPageKeySteps()
  return page?.beats[page.now + direction]
}

export const LECTURE_END_TITLE = 'End of the lecture'

/**
 * Moves to the page's next (1) or previous (-1) key step. If there is none, opens the next or previous lecture item.
 * Shows a notice at the end of the lecture.
 */
export function stepThroughLecture(direction: -1 | 1): void {
  const page = currentPageKeySteps()
  if (page?.beats[page.now + direction]) goToPageKeyStep(page.now + direction)
  else if (direction > 0 && isAtLastLectureItem()) showInfoNotice(LECTURE_END_TITLE, [], SHOW_UNTIL_NEXT_STEP)
  else goToAdjacentLectureStop(direction)
}

/** Goes to the start of the next lecture item (1) or to the end of the previous lecture item (-1). */
function goToAdjacentLectureStop(direction: -1 | 1): void {
  const stop = adjacentLectureItem(direction)
  if (stop === undefined) return
  const beat = direction < 0 && stop.beats ? stop.beats.length - 1 : 0
  useLecture.setState(({ at }) => ({ at: at + direction, beat }))
  if (direction < 0 && stop.beats === undefined) seekToEndOfNextRun()
  open(stop, beat)
}

function open(stop: LectureItem | undefined, beat: number): void {
  if (stop !== undefined) location.hash = stop.beats?.[beat]?.path ?? stop.path
}

/**
 * Waits for the next run to open and then jumps to its last step. A user who steps backward through a lecture should
 * arrive at the end of the previous run.
 */
function seekToEndOfNextRun(): void {
  const before = useSession.getState().opened?.scenario
  const unsubscribe = useSession.subscribe(({ opened }) => {
    if (opened === undefined || opened.scenario === before || opened.isRecording) return
    unsubscribe()
    usePlayer.getState().seek(opened.length)
  })
}

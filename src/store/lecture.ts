import { create } from 'zustand'
import { persist } from 'zustand/middleware'
import type { Beat } from '../engine/scenario/scenario.ts'
import { keptIn } from './embedded.ts'
import { useNotices } from './notices.ts'
import { usePlayer } from './player.ts'
import { useSession } from './session.ts'

/** A place that a lecture stops at. */
export interface LectureStop {
  /** Its address in the page, such as `/chord/chord-join-50`. */
  readonly path: string
  readonly question: string
  /** Those of a page: a run knows its own. */
  readonly beats?: readonly StopBeat[]
}

/** Values of a page that a lecture stops at. */
export interface StopBeat extends Pick<Beat, 'claim' | 'question' | 'notes'> {
  readonly path: string
}

export interface FollowedLecture {
  /** Its word in the address; undefined when no lecture is given. */
  readonly lecture: string | undefined
  /** The stops of the lecture that is given, as far as they have a page. */
  readonly stops: readonly LectureStop[]
  /** Where it is. */
  readonly at: number
  /** The beat of a page that was gone to last: its values may have been changed since. */
  readonly beat: number
}

const NONE: FollowedLecture = { lecture: undefined, stops: [], at: 0, beat: 0 }

/** The lecture that somebody goes through in this window; a reload goes on with it. */
export const useLecture = create<FollowedLecture>()(
  persist(() => NONE, {
    name: 'clusterscope.lecture',
    storage: keptIn(() => sessionStorage),
  }),
)

/** Goes through a lecture from one of its stops on: beat by beat, and at the end of a run into the next. */
export function followLecture(lecture: string, stops: readonly LectureStop[], at: number): void {
  usePlayer.getState().setPace('beats')
  useLecture.setState({ lecture, stops, at, beat: 0 })
  open(stops[at], 0)
}

export function leaveLecture(): void {
  useLecture.setState(NONE)
}

/** The stop before or after the one that is shown; undefined where it is the last one, or no lecture is given. */
export function besideStop(side: -1 | 1): LectureStop | undefined {
  const { stops, at } = useLecture.getState()
  return shownStop() && stops[at + side]
}

/** Whether the lecture that is given ends with the stop that is shown. */
export function isLastStop(): boolean {
  return shownStop() !== undefined && besideStop(1) === undefined
}

/** Whether the page shows a stop of the lecture that is being given. */
export const isInLecture = (): boolean => shownStop() !== undefined

/** Who went elsewhere by hand is in no lecture there. */
function shownStop(): LectureStop | undefined {
  const { stops, at } = useLecture.getState()
  const stop = stops[at]
  if (stop === undefined) return undefined
  const path = location.hash.slice(1)
  return path === stop.path || path.startsWith(`${stop.path}/`) ? stop : undefined
}

/** The beats of the page that is shown and where it is among them; undefined where a lecture does not go by them. */
export function pageBeats(): { readonly beats: readonly StopBeat[]; readonly now: number } | undefined {
  const beats = shownStop()?.beats
  if (beats === undefined || usePlayer.getState().pace === 'events') return undefined
  const shown = beats.findIndex(({ path }) => path === location.hash.slice(1))
  return { beats, now: shown === -1 ? useLecture.getState().beat : shown }
}

export function goToPageBeat(beat: number): void {
  const path = pageBeats()?.beats[beat]?.path
  if (path === undefined) return
  useLecture.setState({ beat })
  useNotices.getState().leaveStep()
  // As stepping through a run, it leaves no entry in the history.
  location.replace(`#${path}`)
}

/** The beat of the page that is before or after the one that is shown. */
export function besidePageBeat(side: -1 | 1): StopBeat | undefined {
  const page = pageBeats()
  return page?.beats[page.now + side]
}

export const LECTURE_ENDS = 'End of the lecture'

/** Goes on with the next beat of a page, or the next stop, or says that there is none; back to the beat before, or the end of the stop before. */
export function goOn(side: -1 | 1): void {
  const page = pageBeats()
  if (page?.beats[page.now + side]) goToPageBeat(page.now + side)
  else if (side > 0 && isLastStop())
    useNotices.getState().show({ kind: 'info', ofPlace: true, ofStep: true, title: LECTURE_ENDS, lines: [] })
  else goToStop(side)
}

/** Goes to the next stop, or to the end of the one before. */
export function goToStop(side: -1 | 1): void {
  const stop = besideStop(side)
  if (stop === undefined) return
  const beat = side < 0 && stop.beats ? stop.beats.length - 1 : 0
  useLecture.setState(({ at }) => ({ at: at + side, beat }))
  if (side < 0 && stop.beats === undefined) showEndOfNext()
  open(stop, beat)
}

function open(stop: LectureStop | undefined, beat: number): void {
  if (stop !== undefined) location.hash = stop.beats?.[beat]?.path ?? stop.path
}

/** Who goes back comes from what follows the end of a run. */
function showEndOfNext(): void {
  const before = useSession.getState().opened?.scenario
  const stop = useSession.subscribe(({ opened }) => {
    if (opened === undefined || opened.scenario === before || opened.recordingOn) return
    stop()
    usePlayer.getState().seek(opened.length)
  })
}

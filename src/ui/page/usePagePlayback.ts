import type { PageNavigationHandlers } from '../../store/player/pageStepHandlers.ts'
import { createPageNavigationHandlers } from './timelineMoves.ts'
import { useAutoplay } from './useAutoplay.ts'
import { useTimelineKeyboardShortcuts } from './useTimelineKeyboardShortcuts.ts'

/**
 * The timeline of a page, from 0 to `last`. `stops` are the positions at which stepping stops, and `milestones` are the
 * marked positions. Both are in ascending order.
 */
interface PageTimeline {
  readonly stops: readonly number[]
  readonly milestones: readonly number[]
  readonly now: number
  readonly last: number
}

/**
 * Returns the navigation callbacks for a page's timeline and binds them to the keyboard shortcuts for stepping.
 * Playback stops when the user moves to another position.
 */
export function usePagePlayback(
  { stops, milestones, now, last }: PageTimeline,
  interval_ms: number,
  onGo: (to: number) => void,
): { moves: Required<PageNavigationHandlers>; playing: boolean; goTo(target: number): void } {
  const next = stops.find((stop) => stop > now)
  const [playing, play] = useAutoplay(interval_ms, () => {
    if (next !== undefined) onGo(next)
    return next !== undefined
  })
  const goTo = (target: number) => {
    play(false)
    onGo(target)
  }
  const moves = {
    ...createPageNavigationHandlers(last, milestones, now, goTo, [stops.findLast((stop) => stop < now), next]),
    play() {
      if (next === undefined) onGo(0)
      play(!playing)
    },
  }
  useTimelineKeyboardShortcuts(moves)
  return { moves, playing, goTo }
}

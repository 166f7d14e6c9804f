import { createPageNavigationHandlers } from './timelineMoves.ts'
import { useAutoplay } from './useAutoplay.ts'
import { useTimelineKeyboardShortcuts } from './useTimelineKeyboardShortcuts.ts'

/** The positions of a page, from 0 to `last`. Lists of positions are in ascending order. */
interface PagePositions {
  readonly now: number
  readonly last: number
  /** The positions that the Previous and Next buttons jump to. */
  readonly milestones?: readonly number[]
  /** The positions that playback and stepping visit. By default, these are all integers. */
  readonly stops?: readonly number[]
  /** Stepping moves by this distance instead of to the next stop. */
  readonly stride?: number
  /** How long playback shows each stop. Without it, the page has no playback. */
  readonly interval_ms?: number
  onGo(to: number): void
}

export type PagePlayback = ReturnType<typeof usePagePlayback>

/**
 * Returns the navigation callbacks for a page's timeline and binds them to the keyboard shortcuts for stepping.
 * Playback stops when the user moves to another position.
 */
export function usePagePlayback({ now, last, milestones = [], stops, stride, interval_ms, onGo }: PagePositions) {
  const neighborsAt = (distance: number) => [Math.max(0, now - distance), Math.min(last, now + distance)] as const
  const [previous = now, next = now] = stops
    ? [stops.findLast((stop) => stop < now), stops.find((stop) => stop > now)]
    : neighborsAt(1)
  const [playing, setPlaying] = useAutoplay(interval_ms ?? 0, () => {
    onGo(next)
    return next > now && next < last
  })
  const goTo = (target: number) => {
    setPlaying(false)
    onGo(target)
  }
  const play = () => {
    if (next === now) onGo(0)
    setPlaying(!playing)
  }
  const moves = {
    ...createPageNavigationHandlers(last, milestones, now, goTo, stride ? neighborsAt(stride) : [previous, next]),
    play: interval_ms === undefined ? undefined : play,
  }
  useTimelineKeyboardShortcuts(moves)
  return { now, last, moves, playing, goTo }
}

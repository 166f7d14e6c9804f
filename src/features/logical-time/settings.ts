import type { LogicalTimeSettingsOfKeyStep } from '../../engine/scenario/scenario.ts'
import { useAtCursor } from '../../store/player/atCursor.ts'
import { findDisplayedKeyStep } from '../../store/player/keyStepDisplay.ts'
import { anyKeyStepShowsLogicalTime, mainSession, useSession } from '../../store/session/session.ts'
import { revealPane, useSidebar } from '../../store/sidebar.ts'
import { LOGICAL_TIME_DIAGRAM_CLOSED, mainView, useView } from '../../store/view.ts'

/**
 * The kind of timestamps, the chosen events and the cut. The settings may come from a link, so they may name events
 * that do not exist in the run.
 */
export type LogicalTimeSettings = LogicalTimeSettingsOfKeyStep

export type TimestampKind = LogicalTimeSettings['timestamps']

const DEFAULT_SETTINGS: LogicalTimeSettings = { timestamps: 'lamport' }

/** Formats the settings as a URL segment, such as `clocks-vector-i-k-4-4-4-3`: timestamps, events, and then the cut. */
export function formatLogicalTimeSettings({ timestamps, events = [], cut = [] }: LogicalTimeSettings): string {
  return ['clocks', timestamps, ...events, ...cut].join('-')
}

/** Parses an untrusted URL segment, and ignores the parts that it does not understand. */
export function parseLogicalTimeSettings(segment: string): LogicalTimeSettings {
  const [, kind, ...parts] = segment.split('-')
  const cut = parts.filter((part) => /^\d{1,9}$/.test(part)).map(Number)
  return {
    timestamps: kind === 'none' || kind === 'vector' ? kind : 'lamport',
    events: parts.filter((part) => /^[a-z]{1,3}$/.test(part)).slice(0, 2),
    ...(cut.length > 0 && { cut }),
  }
}

export function showLogicalTime(settings: LogicalTimeSettings = DEFAULT_SETTINGS): void {
  mainView.setState({ logicalTime: formatLogicalTimeSettings(settings) })
  if (settings.events?.length) revealPane('Events')
  else if (useSidebar.getState().pane === 'Events') useSidebar.setState({ pane: undefined })
}

export function closeLogicalTime(): void {
  const isOpenByDefault = anyKeyStepShowsLogicalTime(mainSession.getState())
  mainView.setState({ logicalTime: isOpenByDefault ? LOGICAL_TIME_DIAGRAM_CLOSED : undefined })
}

/** Returns the settings of the displayed key step, if it has any. */
export function useLogicalTimeSettingsOfKeyStep(): LogicalTimeSettings | undefined {
  return useAtCursor((opened, player) => findDisplayedKeyStep(opened, player)?.definition.logical_time)
}

/**
 * Returns the user's settings, or else those of the key step. Returns undefined if the diagram is closed. A scenario
 * whose key steps use the diagram opens with it.
 */
export function useLogicalTimeSettings(): LogicalTimeSettings | undefined {
  const segment = useView((view) => view.logicalTime)
  const isOpenByDefault = useSession(anyKeyStepShowsLogicalTime)
  const ofKeyStep = useLogicalTimeSettingsOfKeyStep()
  if (segment === LOGICAL_TIME_DIAGRAM_CLOSED) return undefined
  if (segment !== undefined) return parseLogicalTimeSettings(segment)
  return ofKeyStep ?? (isOpenByDefault ? DEFAULT_SETTINGS : undefined)
}

/**
 * A key step's headline may describe a particular cut or pair of events. If the user has chosen another cut or other
 * events, the headline could be false, so this hook returns a general sentence to show instead.
 */
export function useHeadlineIfSelectionChanged(): string | undefined {
  const shown = useLogicalTimeSettings()
  const ofKeyStep = useLogicalTimeSettingsOfKeyStep()
  if (shown === undefined || ofKeyStep === undefined) return undefined
  if (ofKeyStep.cut !== undefined && ofKeyStep.cut.join() !== shown.cut?.join())
    return 'A cut is consistent if every message that is received inside the cut is also sent inside it.'
  if (ofKeyStep.events?.some((event) => !shown.events?.includes(event)))
    return 'Two events are ordered by happens-before if a causal path connects them. Otherwise they are concurrent.'
  return undefined
}

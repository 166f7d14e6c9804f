import { create } from 'zustand'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import { closePanel, isPanelOpen, openPanel } from '../../store/panel.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import type { FeatureCommand } from '../featureCommand.ts'

/**
 * The delivery order that the user is previewing. The figure labels each message with its position in
 * this order.
 */
export const usePreviewedDeliveryOrder = create<{ readonly order: readonly MessageId[] }>()(() => ({ order: [] }))

export const previewDeliveryOrder = (order: readonly MessageId[]): void => usePreviewedDeliveryOrder.setState({ order })

/** Opens the "What if?" panel. It applies to one step, so it closes when the user moves to another step. */
export const openWhatIfPanel = (): void => openPanel('Futures')

/** Returns whether the messages in flight after the current step can be reordered. */
export function isWhatIfAvailable({ frame }: Pick<LoadedRun, 'frame'>): boolean {
  return frame.revealsFuture && frame.inFlight.filter(({ from, to }) => from !== to).length > 1
}

export const WHAT_IF_COMMANDS: readonly FeatureCommand[] = [
  {
    id: 'futures',
    title: 'What if? Try every delivery order of the messages in flight',
    group: 'actions',
    keys: ['w'],
    keywords: 'futures could happen arrive permute race',
    run: () => (isPanelOpen('Futures') ? closePanel() : openWhatIfPanel()),
    enabled: isWhatIfAvailable,
  },
  {
    id: 'close-futures',
    title: 'Close “What if?”',
    group: 'actions',
    keys: ['Escape'],
    run: closePanel,
    enabled: () => isPanelOpen('Futures'),
  },
]

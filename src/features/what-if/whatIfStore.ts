import { create } from 'zustand'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import type { OpenRun } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'

interface WhatIfState {
  /** Whether the "What if?" panel is open. */
  readonly isOpen: boolean
  /** The delivery order that the user is previewing. The figure and the timeline number its messages. */
  readonly previewedOrder: readonly MessageId[]
  open: () => void
  close: () => void
  previewOrder: (order: readonly MessageId[]) => void
}

const NONE: readonly MessageId[] = []

export const useWhatIfStore = create<WhatIfState>()((set) => ({
  isOpen: false,
  previewedOrder: NONE,
  open: () => set({ isOpen: true }),
  close: () => set({ isOpen: false, previewedOrder: NONE }),
  previewOrder: (order) => set({ previewedOrder: order }),
}))

/** Returns whether the messages in flight after the current step can be reordered. */
export function isWhatIfAvailable({ frame }: Pick<OpenRun, 'frame'>): boolean {
  return frame.revealsFuture && frame.inFlight.filter(({ from, to }) => from !== to).length > 1
}

// The panel applies to one step, so close it when the user moves to another step or run.
useSession.subscribe(({ opened }, { opened: before }) => {
  if (opened?.cursor !== before?.cursor || opened?.recording !== before?.recording) useWhatIfStore.getState().close()
})

import { create } from 'zustand'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import type { Opened } from '../opened.ts'
import { useSession } from '../session.ts'

interface Asked {
  /** Whether the user asks what could happen after the step on screen. */
  readonly isOpen: boolean
  /** The order that is pointed at: figure and timeline number its messages. */
  readonly order: readonly MessageId[]
  open: () => void
  close: () => void
  point: (order: readonly MessageId[]) => void
}

const NONE: readonly MessageId[] = []

export const useAsked = create<Asked>()((set) => ({
  isOpen: false,
  order: NONE,
  open: () => set({ isOpen: true }),
  close: () => set({ isOpen: false, order: NONE }),
  point: (order) => set({ order }),
}))

/** Whether messages can change places after the step on screen. */
export function canAsk({ frame }: Pick<Opened, 'frame'>): boolean {
  return frame.foretells && frame.inFlight.filter(({ from, to }) => from !== to).length > 1
}

// It is a question about one moment: who goes on has left it.
useSession.subscribe(({ opened }, { opened: before }) => {
  if (opened?.cursor !== before?.cursor || opened?.recording !== before?.recording) useAsked.getState().close()
})

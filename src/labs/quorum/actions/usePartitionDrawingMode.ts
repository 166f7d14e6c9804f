import { create } from 'zustand'

interface PartitionGestureState {
  /** Whether drawing a line across the figure partitions the network. True while the partition form is open. */
  readonly armed: boolean
  arm(on: boolean): void
}

/** Stores whether the user is about to partition the network. */
export const usePartitionDrawingMode = create<PartitionGestureState>((set) => ({
  armed: false,
  arm: (armed) => set({ armed }),
}))

import { create } from 'zustand'

/** Whether drawing a line across the figure partitions the network. True while the partition form is open. */
export const useIsDrawingPartition = create<boolean>(() => false)

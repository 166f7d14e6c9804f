import type { ReactNode } from 'react'
import { createPortal } from 'react-dom'
import { useWhatIfSlots } from '../../store/whatIfSlots.ts'

/** Wraps the entries of an action bar that cause or end a fault. The "What if…" list shows them as a group. */
export function FaultActions({ children }: { children: ReactNode }) {
  const slot = useWhatIfSlots(({ faults }) => faults)
  return slot ? createPortal(children, slot) : children
}

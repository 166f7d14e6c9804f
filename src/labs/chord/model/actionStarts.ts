import type { Step } from '../../../engine/record/step.ts'
import type { ChordCommand, ChordState } from '../../../protocols/chord/messages.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import type { ChordFrame } from '../typedRun.ts'

type ChordSteps = ChordFrame['recording']

interface Scan {
  scannedSteps: number
  readonly firstSteps: Map<number, Step<ChordState>>
}

const scans = new WeakMap<ChordSteps, Scan>()

/** Returns the first step of each action up to a step. The later steps of an action belong to its repair. */
export function listActionStarts(recording: ChordSteps, cursor: number): Step<ChordState>[] {
  const scan = getOrCompute(scans, recording, (): Scan => ({ scannedSteps: 0, firstSteps: new Map() }))
  while (scan.scannedSteps < cursor) {
    const step = recording.step(++scan.scannedSteps)
    if (step?.action !== undefined && !scan.firstSteps.has(step.action)) scan.firstSteps.set(step.action, step)
  }
  return [...scan.firstSteps.values()].filter(({ index }) => index <= cursor)
}

export const commandOfStep = ({ kind, input }: Step): ChordCommand['do'] | undefined =>
  kind === 'command' ? (input as ChordCommand).do : undefined

import type { RunReadings } from './reading.ts'

const waitsFor = (name: string, other: string) => (run) =>
  run.threads.find((thread) => thread.name === name).waitsFor?.includes(other)

export const THREAD_READINGS: RunReadings = {
  'threads-challenge-deadlock': {
    goals: { 'P1 waits for P2': waitsFor('P1', 'P2'), 'P2 waits for P1': waitsFor('P2', 'P1') },
  },
}

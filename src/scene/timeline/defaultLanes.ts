import type { TimelineLaneProvider } from './spaceTimeLayout.ts'

/**
 * Timeline lanes for labs whose nodes are simply up or down: one lane per node involved in the run, in order of
 * creation.
 */
export const defaultTimelineLaneProvider: TimelineLaneProvider = {
  lanes(recording, length) {
    const involved = new Set(recording.steps.slice(0, length).flatMap(({ node, from }) => [node, from]))
    return recording.frame(length).addresses.filter((address) => involved.has(address))
  },
  laneState(frame, address) {
    const status = frame.status(address)
    if (status === undefined) return 'absent'
    return status === 'up' ? 'member' : 'down'
  },
}

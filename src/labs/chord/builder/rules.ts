import type { ChordAction, ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { dhtRequestTimeoutFor } from '../../../protocols/dht/pendingRequests.ts'
import type { BuilderRules } from '../../../scene/builder/builderRules.ts'
import { describeChordActivity } from './activity.ts'
import { describeChordChange } from './change.ts'
import { nameChordGesture } from './gestureNames.ts'
import { isChordMessageFollowed, listChordTimeouts } from './pace.ts'

/** The playback time of a timeout that the user does not follow. A message then takes about a third of it. */
const SKIPPED_TIMEOUT_us = 100_000

export const chordBuilderRules: BuilderRules<ChordState, ChordConfig, ChordAction> = {
  findRate: ({ network }) => dhtRequestTimeoutFor(network.latency_ms) / SKIPPED_TIMEOUT_us,
  messagePlayback_ms: 550,
  isFollowed: isChordMessageFollowed,
  listWatchedWaits: listChordTimeouts,
  nameGesture: nameChordGesture,
  describeActivity: describeChordActivity,
  describeChange: describeChordChange,
}

import type { ScenarioParsingRules } from '../engine/scenario/parse.ts'
import { createRecord } from '../engine/text/collections.ts'
import { getOwnPropertyValue } from '../protocols/collections.ts'
import type { AnyProtocol } from './story/labStory.ts'

export type { AnyProtocol }

/** Loads each lab's protocol with its narration, on demand. A new lab needs one line here. */
const loaders: Readonly<Record<string, () => Promise<unknown>>> = {
  chord: async () => (await import('./chord/protocol.ts')).narratedChordProtocol,
  overlays: async () => (await import('./overlays/protocol.ts')).narratedOverlayProtocol,
  quorum: async () => (await import('./quorum/protocol.ts')).narratedQuorumProtocol,
  raft: async () => (await import('./raft/protocol.ts')).narratedRaftProtocol,
  mesos: async () => (await import('./mesos/protocol.ts')).narratedMesosProtocol,
  mapreduce: async () => (await import('./mapreduce/protocol.ts')).narratedMapReduceProtocol,
  spark: async () => (await import('./spark/protocol.ts')).loadNarratedSparkProtocol(),
  tiers: async () => (await import('./tiers/protocol.ts')).narratedWebTiersProtocol,
  threads: async () => (await import('./threads/protocol.ts')).narratedThreadsProtocol,
  stack: async () => (await import('./stack/protocol.ts')).narratedCombinedSystemsProtocol,
  custom: async () => (await import('./custom/protocol.ts')).loadNarratedCustomProtocol(),
}

const loaded = new Map<string, AnyProtocol>()

/** Loads a lab's protocol unless it is already loaded. Does nothing for an unknown lab. */
export async function loadProtocol(lab: string): Promise<void> {
  const load = getOwnPropertyValue(loaders, lab)
  if (load === undefined || loaded.has(lab)) return
  loaded.set(lab, (await load()) as AnyProtocol)
}

export async function loadAllProtocols(): Promise<void> {
  await Promise.all(Object.keys(loaders).map(loadProtocol))
}

/** Returns a lab's protocol. Throws if the caller has not loaded it with `loadProtocol`. */
export function getLoadedProtocol(lab: string): AnyProtocol {
  const protocol = loaded.get(lab)
  if (protocol === undefined) throw new Error(`The protocol for the topic ${lab} is not loaded`)
  return protocol
}

/**
 * The scenario format of each lab. Every lab has a key, but reading its value throws until the lab's protocol is
 * loaded.
 */
export const scenarioFormats: Readonly<Record<string, ScenarioParsingRules>> = Object.create(
  null,
  createRecord(Object.keys(loaders), (lab) => ({ enumerable: true, get: () => getLoadedProtocol(lab).format })),
)

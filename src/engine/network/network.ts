import type { RandomStream, RandomStreams } from '../kernel/random.ts'
import type { Address } from '../kernel/role.ts'
import { createLatencySampler, type LatencyDistribution, type LatencySampler } from './latency.ts'
import { areSeparatedByPartition, type NetworkPartition } from './partition.ts'
import type { MessageDelayGenerator } from './transit.ts'

/** A scenario's network settings. */
export interface NetworkConfig {
  /** One-way delay of every message. */
  readonly latency_ms: LatencyDistribution
  /** Probability that a message is lost, 0..1. */
  readonly loss: number
  /** Probability that a message arrives a second time, 0..1. */
  readonly duplication: number
  /** Whether the messages from one node to another arrive in the order in which they were sent. */
  readonly fifo?: boolean
}

export const DEFAULT_NETWORK: NetworkConfig = { latency_ms: 10, loss: 0, duplication: 0 }

/** Decides for each message whether it arrives, how often, and when. */
export class SimulatedNetwork {
  /** The source of delays for original messages. */
  readonly transit: MessageDelayGenerator
  /**
   * The source of delays for duplicated messages. It has a separate random stream, so a duplicate does not change the
   * delays of other messages.
   */
  readonly duplicateTransit: MessageDelayGenerator
  #config: NetworkConfig
  readonly #sampler: LatencySampler
  readonly #random: RandomStreams
  #networkPartition: NetworkPartition | undefined

  constructor(config: NetworkConfig, random: RandomStreams) {
    this.#config = config
    this.#sampler = createLatencySampler(config.latency_ms)
    this.#random = random
    this.transit = this.#transitWith(random.latency)
    this.duplicateTransit = this.#transitWith(random.duplication)
  }

  #transitWith(stream: RandomStream): MessageDelayGenerator {
    return { delay: () => this.#sampler(stream), draw: (sampler) => sampler(stream) }
  }

  /** Randomly decides whether the message that is being sent is lost. */
  loses(): boolean {
    return this.#config.loss > 0 && this.#random.loss.float() < this.#config.loss
  }

  /** Randomly decides whether the message that is being sent is duplicated. */
  duplicates(): boolean {
    return this.#config.duplication > 0 && this.#random.duplication.float() < this.#config.duplication
  }

  /** Turns off random loss and duplication for the rest of the run. */
  steady(): void {
    this.#config = { ...this.#config, loss: 0, duplication: 0 }
  }

  /** The current network partition, if any. */
  get networkPartition(): NetworkPartition | undefined {
    return this.#networkPartition
  }

  /** Partitions the network into groups. */
  partition(groups: NetworkPartition): void {
    this.#networkPartition = groups
  }

  /** Adds a node to the groups that contain `beside`, unless the node is already in a group of the partition. */
  join(address: Address, beside: Address): void {
    if (this.#networkPartition?.some((group) => group.includes(address))) return
    this.#networkPartition = this.#networkPartition?.map((group) =>
      group.includes(beside) ? [...group, address] : group,
    )
  }

  /** Ends the network partition. */
  heal(): void {
    this.#networkPartition = undefined
  }

  /** Whether the current partition prevents `a` and `b` from communicating. */
  separates(a: Address, b: Address): boolean {
    return areSeparatedByPartition(this.#networkPartition, a, b)
  }
}

import {
  createPropertySuite,
  holdsUnless,
  type Property,
  type PropertyVerdict,
  undecidedVerdict,
} from '../../engine/explore/property.ts'
import type { World } from '../../engine/kernel/world.ts'
import { worldOfPart } from '../../engine/parts/part.ts'
import type { ChordState } from '../chord/messages.ts'
import { successorsOf } from '../chord/state.ts'
import { directCount } from '../mapreduce/properties.ts'
import { countsOn, isUp, jobIn, type Layer, liveRing, machinesIn, wordsLacking, wordsPut } from './layers.ts'
import { PARTS, type PartName } from './names.ts'
import { PROTOCOLS, ringId } from './parts.ts'

/** Returns a lab's property, evaluated by that lab on its own part of the world. */
function ofPart(part: PartName, name: string): Property & { check(world: World<unknown>): PropertyVerdict } {
  const { suite } = PROTOCOLS[part]
  const { label, meaning, kind, isViolationPermanent } = suite.properties.find((one) => one.name === name) as Property
  return {
    name,
    label,
    meaning,
    kind,
    ...(isViolationPermanent && { isViolationPermanent }),
    check: (world) => suite.checkProperty(worldOfPart(PARTS[part], world), name),
  }
}

const booksAgree = ofPart('mesos', 'BooksAgree')

/** For each layer, the name of the property that holds when the layer is healthy. */
export const WHOLE: Readonly<Record<Layer, string>> = {
  mapreduce: 'OutputIsDirectCount',
  mesos: 'BooksAgree',
  hdfs: 'BlocksReplicated',
  chord: 'RingClosed',
  quorum: 'ResultsStored',
}

export const stackProperties = createPropertySuite(
  (world: World<unknown>) => world,
  [
    ofPart('mapreduce', 'OutputIsDirectCount'),
    {
      ...booksAgree,
      check(world) {
        const mistaken = machinesIn(world).filter((name) => isUp(world, name) !== countsOn(world, 'mesos', name))
        return mistaken.length > 0 ? holdsUnless(mistaken) : booksAgree.check(world)
      },
    },
    ofPart('mapreduce', 'BlocksReplicated'),
    {
      name: 'RingClosed',
      label: 'The Chord ring is consistent',
      kind: 'eventually',
      meaning: 'Every live Chord node has the correct predecessor and the correct successors.',
      check(world) {
        const ids = liveRing(world).map(ringId)
        return holdsUnless(
          ids.filter((id, i) => {
            const n = world.state(id) as ChordState
            return (
              n.predecessor !== ids.at(i - 1) || successorsOf(n).some((one, k) => one !== ids[(i + 1 + k) % ids.length])
            )
          }),
        )
      },
    },
    {
      name: 'ResultsStored',
      label: 'Every count is on N replicas',
      kind: 'eventually',
      meaning:
        'The correct count of every word is stored on N machines: the machine responsible for the word, and the next N − 1 live machines on the ring.',
      check(world) {
        const put = wordsPut(world)
        if (put.size === 0 && jobIn(world).client.phase !== 'done') return undecidedVerdict('no results yet')
        const wrong = [...directCount(jobIn(world).client).counts].filter(
          ([word, count]) => put.get(word) !== String(count),
        )
        return holdsUnless([...wordsLacking(world), ...wrong.map(([word]) => word)])
      },
    },
    ofPart('mesos', 'NoAgentOverCapacity'),
    ofPart('quorum', 'FreshReads'),
  ],
)

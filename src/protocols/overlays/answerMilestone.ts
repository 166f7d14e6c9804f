import type { Milestone } from '../../engine/kernel/milestone.ts'
import { type Answer, hopsTo } from '../dht/answers.ts'
import { milestones } from './milestones.ts'
import type { Errand } from './peer.ts'

/** Returns the milestone for the step at which a user receives the answer to a request. */
export function answerMilestone({ do: verb, key }: Errand, answer: Answer): Milestone {
  const { owner, value } = answer
  if (owner === null) return milestones.lookupFailed(key)
  if (verb === 'get') return value === null ? milestones.readMissing(key) : milestones.read(owner, key)
  return verb === 'put' ? milestones.store(key) : milestones.findOwner(owner, hopsTo(owner, answer))
}

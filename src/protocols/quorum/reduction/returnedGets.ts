import type { World } from '../../../engine/kernel/world.ts'
import type { QuorumRequest } from '../messages.ts'

/**
 * Whether all gets of the scenario have returned. From then on, no property of reads can become false: any put that is
 * still to return can be ordered after all gets.
 */
export function haveAllGetsReturned({ operations }: World<unknown>, getCount: number): boolean {
  const returned = operations.filter(
    ({ description, returned_us }) => returned_us !== undefined && (description as QuorumRequest).do === 'get',
  )
  return returned.length === getCount
}

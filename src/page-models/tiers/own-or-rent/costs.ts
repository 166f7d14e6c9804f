import { sumOverItems } from '../../../protocols/collections.ts'
import { type LoadProfile, periodOfLoadProfile } from './loadProfiles.ts'

/**
 * The input of the cost calculation: the demand over time (`load`), the number of machines owned, and the hourly prices
 * of owning and renting a machine.
 */
export interface CapacityPlan {
  readonly load: LoadProfile
  readonly owned: number | 'peak'
  /** The hourly cost of an owned machine in cents. It is paid even when the machine is idle. */
  readonly own_ct: number
  readonly rent_ct: number
}

/** The costs of the owned machines and of the rented machines, in cents. */
export interface OwnedAndRentedCosts {
  readonly own_ct: number
  readonly rent_ct: number
}

/**
 * The costs and the utilization of a capacity plan. Fields that end in `_h` are in machine-hours. Fractions range from
 * 0 to 1.
 */
export type CapacityPlanCosts = Readonly<ReturnType<typeof computeCapacityCosts>>

export const totalCostInCents = ({ own_ct, rent_ct }: OwnedAndRentedCosts): number => own_ct + rent_ct

export function computeCapacityCosts({ load, owned: wanted, own_ct, rent_ct }: CapacityPlan) {
  const { slot_h } = periodOfLoadProfile(load)
  const span_h = slot_h * load.length
  const above_h = (line: number) => slot_h * sumOverItems(load, (need) => Math.max(0, need - line))
  const mixed = (own: number): OwnedAndRentedCosts => ({
    own_ct: own * span_h * own_ct,
    rent_ct: above_h(own) * rent_ct,
  })
  const peak = Math.max(...load)
  const owned = wanted === 'peak' ? peak : wanted
  const needed_h = above_h(0)
  const paid_h = owned * span_h
  const used_h = needed_h - above_h(owned)
  // The cheapest number of machines to own. Owning the n-th machine pays off if it is busy for more than the fraction
  // own_ct / rent_ct of the time. For example, at 4 cents versus 10 cents, choose the highest load that is reached in
  // more than 40% of the time slots.
  const best = load.toSorted((a, b) => b - a)[Math.floor((load.length * own_ct) / rent_ct)] ?? 0
  return {
    peak,
    mean: needed_h / span_h,
    owned,
    paid_h,
    idle_h: paid_h - used_h,
    /** The utilization: the fraction of paid hours in which the owned machines are busy. */
    use: paid_h === 0 ? 0 : used_h / paid_h,
    /** The fraction of requests that exceed the capacity of the owned machines. */
    turnedAway: needed_h === 0 ? 0 : above_h(owned) / needed_h,
    owning: { ...mixed(owned), rent_ct: 0 },
    renting: mixed(0),
    /** The cheapest mix: own this many machines and rent the rest. */
    cheapest: { ...mixed(best), owned: best },
    /** The utilization at which owning costs the same as renting. If it is above 1, owning is never cheaper. */
    breakEven: own_ct / rent_ct,
  }
}

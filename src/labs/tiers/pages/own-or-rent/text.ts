import type { CapacityPlanCosts } from '../../../../page-models/tiers/own-or-rent/costs.ts'
import { type LoadProfile, periodOfLoadProfile } from '../../../../page-models/tiers/own-or-rent/loadProfiles.ts'
import { formatTwoSignificantDigits } from '../../../../ui/page/formatQuantities.ts'
import { formatMachineCount } from '../../formatMachineCount.ts'

/** Formats a percentage. A value close to 0% or 100% gets decimals, so that it is not rounded to 0% or 100%. */
export function formatCapacityPercent(fraction: number): string {
  const isNearAnEnd = fraction < 0.01 || (fraction > 0.99 && fraction < 1)
  // Show decimals for a value such as 37.5%. Otherwise, 37.5% utilization and 62.5% idle time would both be rounded up,
  // and would add up to 101%.
  const isHalf = (fraction * 100).toFixed(2).endsWith('.50')
  return `${Number((fraction * 100).toFixed(isNearAnEnd || isHalf ? 2 : 0))}%`
}

/**
 * Formats an amount in cents as dollars, such as `$96`, `$19.06` or `$33,288`. Amounts of $1,000 or more are rounded to
 * whole dollars.
 */
export function formatCentsAsDollars(ct: number): string {
  const digits = ct % 100 === 0 || ct >= 100_000 ? 0 : 2
  return `$${(ct / 100).toLocaleString('en', { minimumFractionDigits: digits, maximumFractionDigits: digits })}`
}

export function describeLoadProfile(load: LoadProfile, { peak, mean, owned, turnedAway }: CapacityPlanCosts): string {
  const { name, when, slots } = periodOfLoadProfile(load)
  if (peak === 0) return `The load is zero for the whole ${name}. Drag on the chart to draw a load.`
  const need = `${when} ${slots[load.indexOf(peak)]} the load peaks at *${formatMachineCount(peak)}*; the average is ${formatTwoSignificantDigits(mean)}.`
  if (owned < peak)
    return `${need} If you own ${owned} and rent none, ${formatCapacityPercent(turnedAway)} of the requests are rejected.`
  const times = formatTwoSignificantDigits(owned / mean)
  // Keep this headline within two lines. A third line would move the chart while the user draws on it.
  return `${need} If you own ${owned}, you pay for ${times === '1' ? 'about' : `${times} times`} the machine-hours that you use.`
}

export const describeBreakEven = ({ breakEven }: CapacityPlanCosts): string =>
  breakEven < 1 ? `Owning is cheaper above ${formatCapacityPercent(breakEven)} utilization` : 'Owning is never cheaper'

export const describeUtilization = ({ owned, use }: CapacityPlanCosts): string =>
  owned === 0 ? 'You own no machines.' : `With this load, utilization is ${formatCapacityPercent(use)}.`

import { formatTwoDigits } from '../../../ui/amounts.ts'
import { machinesText } from '../machinesText.ts'
import type { Costs } from './costs.ts'
import { type Load, spanOf } from './loads.ts'

/** Formats a percentage, with extra digits near the ends so that it is not rounded to 0% or 100%. */
export function shareText(share: number): string {
  const isNearAnEnd = share < 0.01 || (share > 0.99 && share < 1)
  // If both percentages ended in .5 and were rounded up, utilization and idle time would add up to 101%.
  const isHalf = (share * 100).toFixed(2).endsWith('.50')
  return `${Number((share * 100).toFixed(isNearAnEnd || isHalf ? 2 : 0))}%`
}

/** `$96`, `$19.06`, `$33,288`. */
export function moneyText(ct: number): string {
  const digits = ct % 100 === 0 || ct >= 100_000 ? 0 : 2
  return `$${(ct / 100).toLocaleString('en', { minimumFractionDigits: digits, maximumFractionDigits: digits })}`
}

export function loadSentence(load: Load, { peak, mean, owned, turnedAway }: Costs): string {
  const { name, when, slots } = spanOf(load)
  if (peak === 0) return `The load is zero for the whole ${name}. Drag on the chart to draw a load.`
  const need = `${when} ${slots[load.indexOf(peak)]} the load peaks at *${machinesText(peak)}*; the average is ${formatTwoDigits(mean)}.`
  if (owned < peak)
    return `${need} If you own ${owned} and rent none, ${shareText(turnedAway)} of the requests are rejected.`
  const times = formatTwoDigits(owned / mean)
  return `${need} If you own ${owned === peak ? 'enough for the peak' : owned}, you pay for ${times === '1' ? 'about as many machine-hours as' : `${times} times as many machine-hours as`} you use.`
}

export const breakEvenText = ({ breakEven }: Costs): string =>
  breakEven < 1 ? `Owning is cheaper above ${shareText(breakEven)} utilization` : 'Owning is never cheaper'

export const usageText = ({ owned, use }: Costs): string =>
  owned === 0 ? 'You own no machines.' : `With this load, utilization is ${shareText(use)}.`

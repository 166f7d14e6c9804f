import { formatByteSize, formatHumanDuration, formatTwoDigits } from '../../../ui/amounts.ts'
import type { Place } from './address.ts'
import { FIRST_YEAR, firstYearShort, increase, LAST_YEAR, MOORE_percent, standingIn } from './growth.ts'

/** Returns the headline for the selected chart and year. */
export function sentenceOf(place: Place): string {
  const { show, year } = place
  const { data_bytes, disk_bytes, alone_s } = standingIn(place, year)
  if (show === 'growth') {
    const factor = (percent: number) => formatTwoDigits(increase(percent, year))
    return `From ${FIRST_YEAR} to ${year}, data grows *${factor(place.data_percent)}×*, transistor counts (Moore’s law) grow ${factor(MOORE_percent)}×, and disk read speed grows ${factor(place.rate_percent)}×.`
  }
  const first = firstYearShort(place, show === 'size' ? 'toHold' : 'toRead', 1)
  if (show === 'size') {
    const moment = first
      ? `The data becomes too large for one machine in *${first}*`
      : `One machine is still enough in ${LAST_YEAR}`
    return `In ${year}, the data size is ${formatByteSize(data_bytes)} and one machine stores ${formatByteSize(disk_bytes)}. ${moment}.`
  }
  const moment = first
    ? `From *${first}* on, a scan takes more than a day`
    : `Even in ${LAST_YEAR}, a scan takes at most a day`
  return `In ${year}, one machine needs ${formatHumanDuration(alone_s)} to scan ${formatByteSize(data_bytes)} of data. ${moment}.`
}

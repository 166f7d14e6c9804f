import { formatByteSize, formatHumanDuration, formatLargeNumber } from '../../../ui/amounts.ts'
import { formatChartNumber } from '../../../ui/chart/picture.ts'
import { ParameterSlider } from '../../../ui/Slider.tsx'
import { CalculatorSection, StatList } from '../../../ui/sheet/Sheet.tsx'
import { machinesText } from '../machinesText.ts'
import { type Place, STOPS, type ValueName } from './address.ts'
import { FIRST_YEAR, standingIn } from './growth.ts'

const terabytes = (tb: number) => formatByteSize(tb * 1e12)
const percent = (value: number) => `${value}%`

export function DelugeRail({ place, onChange }: { place: Place; onChange(to: Partial<Place>): void }) {
  const { year, machines } = place
  const now = standingIn(place, year)
  const slider = (name: ValueName, letter: string, words: string, text: (value: number) => string) => (
    <ParameterSlider
      letter={letter}
      description={words}
      min={0}
      max={STOPS[name].length - 1}
      value={STOPS[name].indexOf(place[name])}
      text={text(place[name])}
      onChange={(stop) => onChange({ [name]: STOPS[name][stop] })}
    />
  )
  return (
    <>
      <CalculatorSection title="Year and cluster size">
        {slider('year', 't', 'Year', String)}
        {slider('machines', 'n', 'Machines', formatChartNumber)}
      </CalculatorSection>
      <CalculatorSection title={`Projection for ${year}`} showInPresenterMode>
        <StatList
          rows={[
            ['Data size', formatByteSize(now.data_bytes)],
            ['Disk capacity', formatByteSize(now.disk_bytes), now.toHold > 1],
            ['Disk read speed', `${formatByteSize(now.rate_bytes_s)}/s`],
            ['Scan time, 1 machine', formatHumanDuration(now.alone_s), now.toRead > 1],
            [`Scan time, ${machinesText(machines)}`, formatHumanDuration(now.together_s), now.toRead > machines],
            ['Machines to store the data', formatLargeNumber(now.toHold)],
            ['Machines for a 1-day scan', formatLargeNumber(now.toRead)],
          ]}
        />
      </CalculatorSection>
      <CalculatorSection title={`Starting values in ${FIRST_YEAR}`}>
        {slider('data_tb', 'D', 'Data size', terabytes)}
        {slider('disk_tb', 'C', 'Disk capacity', terabytes)}
        {slider('rate_mb_s', 'r', 'Read speed', (mb) => `${formatByteSize(mb * 1e6)}/s`)}
      </CalculatorSection>
      <CalculatorSection title="Growth per year">
        {slider('data_percent', 'D', 'Data growth', percent)}
        {slider('disk_percent', 'C', 'Capacity growth', percent)}
        {slider('rate_percent', 'r', 'Speed growth', percent)}
      </CalculatorSection>
    </>
  )
}

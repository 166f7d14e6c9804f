import { useView } from '../../../store/view.ts'
import { Button } from '../../../ui/Button.tsx'
import { InteractiveChart } from '../../../ui/chart/Chart.tsx'
import { SegmentedControl } from '../../../ui/Segments.tsx'
import { CalculatorPage } from '../../../ui/sheet/Sheet.tsx'
import { useUrlErrorNotice } from '../../../ui/useAddressFaults.ts'
import { useUrlState } from '../../../ui/useAddressState.ts'
import type { ElementSize } from '../../../ui/useSize.ts'
import type { PageProps } from '../../lab.ts'
import { FIGURES, formatPlace, type Place, readAddress, readPlace } from './address.ts'
import { breakEvenPicture } from './breakEven.ts'
import { costsOf } from './costs.ts'
import { Layers } from './Layers.tsx'
import { LoadFigure } from './LoadFigure.tsx'
import { LOADS, type LoadName, nameOf, spanOf, stroked } from './loads.ts'
import { RentRail } from './RentRail.tsx'
import { RentTables } from './RentTables.tsx'
import { breakEvenText, loadSentence, usageText } from './words.ts'

const TITLES = {
  day: { sale: 'Ticket sale', office: 'Office', steady: 'Steady' },
  year: { shop: 'Gift shop', startup: 'Start-up' },
} satisfies Record<string, Partial<Record<LoadName, string>>>

/** Utility computing (K1). Compares owning enough machines for the peak with renting machines as needed. */
export function RentPage({ urlState, saveUrlState }: PageProps) {
  const [place, change] = useUrlState(urlState, saveUrlState, readPlace, formatPlace)
  useUrlErrorNotice(urlState, readAddress)
  const presenting = useView((view) => view.presenting)
  const set = (to: Partial<Place>) => change((old) => ({ ...old, ...to }))
  const choose = (name: LoadName) => set({ load: LOADS[name], owned: 'peak' })
  const { load } = place
  const costs = costsOf(place)
  const span = spanOf(load).name
  const show = presenting ? place.show : 'load'
  const sentences = {
    load: loadSentence(load, costs),
    even: `${breakEvenText(costs)}. ${usageText(costs)}`,
    layers:
      'A hypervisor divides one physical machine into virtual machines. A cloud provider can manage some or all of the layers for you.',
  }
  const figure = (room: ElementSize) => {
    if (show === 'layers') return <Layers />
    if (show === 'even') return <InteractiveChart chart={breakEvenPicture(place, costs)} height={room.height} />
    return (
      <LoadFigure
        key={span}
        load={load}
        costs={costs}
        room={room}
        onStroke={(from, to) => change((old) => ({ ...old, load: stroked(old.load, from, to) }))}
        onOwn={(owned) => set({ owned })}
      />
    )
  }
  return (
    <CalculatorPage
      title="Own or rent"
      sentence={sentences[show]}
      figure={figure}
      table={<RentTables load={load} owned={costs.owned} />}
      tools={
        <>
          {presenting && (
            <SegmentedControl label="Chart" options={FIGURES} value={show} onChange={(to) => set({ show: to })} />
          )}
          {show !== 'layers' && (
            <>
              <SegmentedControl
                label="Time span"
                options={{ day: 'Day', year: 'Year' }}
                value={span}
                onChange={(to) => to !== span && choose(to === 'day' ? 'sale' : 'shop')}
              />
              <SegmentedControl<string>
                label="Load"
                options={TITLES[span]}
                value={nameOf(load) ?? ''}
                onChange={(name) => choose(name as LoadName)}
              />
            </>
          )}
          <Button weight="quiet" data-aside disabled={place.owned === 'peak'} onClick={() => set({ owned: 'peak' })}>
            Own enough for the peak
          </Button>
        </>
      }
      sidebar={show !== 'layers' && <RentRail plan={place} costs={costs} onChange={set} />}
      footer={!presenting && <Layers />}
    />
  )
}

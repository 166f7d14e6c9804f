import { createArray } from '../../../../engine/text/collections.ts'
import { computeCapacityCosts } from '../../../../page-models/tiers/own-or-rent/costs.ts'
import {
  findLoadPresetName,
  interpolateLoadBetweenPoints,
  LOAD_PRESETS,
  type LoadPresetName,
  type LoadProfile,
  periodOfLoadProfile,
} from '../../../../page-models/tiers/own-or-rent/loadProfiles.ts'
import {
  CLOUD_SERVICE_LAYER_LABELS,
  CLOUD_SERVICE_MODELS,
  formatProviderManagedLayers,
  formatUserManagedLayers,
  hasMultipleInstancesPerMachine,
} from '../../../../page-models/tiers/own-or-rent/serviceModels.ts'
import { OWN_OR_RENT_CHART_TITLES, ownOrRentUrlCodec } from '../../../../page-models/tiers/own-or-rent/urlState.ts'
import { InteractiveChart } from '../../../../ui/chart/InteractiveChart.tsx'
import { Button } from '../../../../ui/controls/Button.tsx'
import { SegmentedControl } from '../../../../ui/controls/SegmentedControl.tsx'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { CalculatorPage } from '../../../../ui/page/CalculatorPage.tsx'
import { usePageBox } from '../../../../ui/page/pageBox.ts'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import type { LabPageProps } from '../../../lab.ts'
import { buildBreakEvenChart } from './buildBreakEvenChart.ts'
import styles from './CloudServiceModelsFigure.module.css'
import { EditableLoadChart } from './EditableLoadChart.tsx'
import { OwnOrRentSidebar } from './OwnOrRentSidebar.tsx'
import { describeBreakEven, describeLoadProfile, describeUtilization } from './text.ts'
import { VirtualizationFigure } from './VirtualizationFigure.tsx'

const TITLES = {
  day: { sale: 'Ticket sale', office: 'Office', steady: 'Steady' },
  year: { shop: 'Gift shop', startup: 'Start-up' },
} satisfies Record<string, Partial<Record<LoadPresetName, string>>>

/**
 * The page about utility computing. It compares the cost of owning enough machines for the peak load with the cost of
 * renting machines as needed.
 */
export function OwnOrRentPage(props: LabPageProps) {
  const [settings, set] = usePageState(props, ownOrRentUrlCodec)
  const isFixed = usePageBox((box) => box.isFixed)
  const choose = (name: LoadPresetName) => set({ load: LOAD_PRESETS[name], owned: 'peak' })
  const { load, show } = settings
  const costs = computeCapacityCosts(settings)
  const span = periodOfLoadProfile(load).name
  const showsCosts = show === 'load' || show === 'even'
  const sentences = {
    load: describeLoadProfile(load, costs),
    even: `${describeBreakEven(costs)}. ${describeUtilization(costs)}`,
    virtual:
      'A hypervisor divides one physical machine into virtual machines, each with its own operating system (OS).',
    layers:
      'A hypervisor divides one physical machine into virtual machines. A cloud provider can manage some or all of the layers for you.',
  }
  const figure = (size: ElementSize) => {
    if (show === 'virtual') return <VirtualizationFigure />
    if (show === 'layers') return <CloudServiceModelsFigure />
    if (show === 'even') return <InteractiveChart chart={buildBreakEvenChart(settings, costs)} height={size.height} />
    return (
      <EditableLoadChart
        key={span}
        load={load}
        costs={costs}
        size={size}
        onStroke={(from, to) => set((old) => ({ load: interpolateLoadBetweenPoints(old.load, from, to) }))}
        onOwn={(owned) => set({ owned })}
      />
    )
  }
  return (
    <CalculatorPage
      title="Own or rent"
      sentence={sentences[show]}
      figure={figure}
      table={<OwnOrRentTables load={load} owned={costs.owned} />}
      tools={
        <>
          {(isFixed || show !== 'load') && (
            <SegmentedControl
              label="Chart"
              options={OWN_OR_RENT_CHART_TITLES}
              value={show}
              onChange={(to) => set({ show: to })}
            />
          )}
          {showsCosts && (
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
                value={findLoadPresetName(load) ?? ''}
                onChange={(name) => choose(name as LoadPresetName)}
              />
            </>
          )}
          <Button weight="quiet" data-aside disabled={settings.owned === 'peak'} onClick={() => set({ owned: 'peak' })}>
            Own enough for the peak
          </Button>
        </>
      }
      sidebar={showsCosts && <OwnOrRentSidebar plan={settings} costs={costs} onChange={set} />}
      footer={!isFixed && show !== 'layers' && <CloudServiceModelsFigure />}
    />
  )
}

function OwnOrRentTables({ load, owned }: { load: LoadProfile; owned: number }) {
  const { slot, slots } = periodOfLoadProfile(load)
  return (
    <>
      <DataTable
        caption={`Machines needed per ${slot}, with ${owned} owned`}
        titles={['Time', 'Needed', 'Idle', 'Shortfall']}
        rows={load.map((need, i) => [slots[i], need, Math.max(0, owned - need), Math.max(0, need - owned)])}
      />
      <DataTable
        caption="Who manages each layer?"
        titles={['Model', 'You', 'The provider']}
        rows={CLOUD_SERVICE_MODELS.map((service) => [
          service.name,
          formatUserManagedLayers(service),
          formatProviderManagedLayers(service),
        ])}
      />
    </>
  )
}

/** Draws five service models side by side, from fully self-managed to fully managed by the provider. */
function CloudServiceModelsFigure() {
  return (
    <section className={styles.layers} data-flows>
      <div className={styles.key}>
        <h2>Who manages each layer?</h2>
        <p className={styles.layer} data-yours="true">
          <span>You</span>
        </p>
        <p className={styles.layer}>
          <span>The provider</span>
        </p>
      </div>
      {CLOUD_SERVICE_MODELS.map((service) => (
        <div key={service.name} className={styles.service}>
          <h3>
            {service.name} <small>{service.example}</small>
          </h3>
          <div
            className={styles.stack}
            role="img"
            aria-label={`You manage: ${formatUserManagedLayers(service)}. The provider manages: ${formatProviderManagedLayers(service)}.`}
          >
            {service.layers.map((layer, depth) => (
              <div key={layer} className={styles.layer} data-yours={depth < service.yours} data-layer={layer}>
                {createArray(hasMultipleInstancesPerMachine(layer) ? 3 : 1, (i) => (
                  <span key={i}>{CLOUD_SERVICE_LAYER_LABELS[layer]}</span>
                ))}
              </div>
            ))}
          </div>
        </div>
      ))}
    </section>
  )
}

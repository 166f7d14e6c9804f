import { MANUAL_OFFER_CLUSTER, replayManualOffers } from '../../../../page-models/mesos/design/manualOffers.ts'
import { formatResourcesInWords } from '../../text.ts'
import { type MesosDesignFigure, PanelCpuGrid, PanelHeading, PanelLegendItem } from './panel.tsx'

/** Shows who holds each CPU and each gigabyte. The user must work out the dominant shares. */
export function buildManualOffersFigure(initials: string): MesosDesignFigure {
  const { frameworks } = replayManualOffers(initials)
  const drawPanel = (kind: 'cpus' | 'mem_gb', unit: string) => {
    const total = MANUAL_OFFER_CLUSTER[kind]
    const users = frameworks.flatMap(({ name, held }) => Array<string>(held[kind]).fill(name))
    return (
      <>
        <PanelHeading title={`${total} ${unit}`} />
        <PanelCpuGrid x={2} y={130} count={total} columns={6} users={users} />
        {frameworks.map(({ name, task, held }, row) => (
          <PanelLegendItem
            key={name}
            x={2}
            y={58 + row * 36}
            name={name}
            label={`${name} holds ${held[kind]} (${Math.round((100 * held[kind]) / total)}%), and needs ${task[kind]} per task`}
          />
        ))}
      </>
    )
  }
  return {
    sentence: '*You are the master.* Each offer starts one task.',
    panels: [drawPanel('cpus', 'CPUs'), drawPanel('mem_gb', 'GB of memory')],
    phoneHeights: [250, 370],
    table: {
      titles: ['Framework', 'Holds'],
      rows: frameworks.map(({ name, held }) => [name, formatResourcesInWords(held)]),
    },
  }
}

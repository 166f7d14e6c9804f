import { useMemo, useState } from 'react'
import { type FrameworkShare, shareOfResource } from '../../../protocols/mesos/allocator/modules.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { totalClusterResources } from '../../../protocols/mesos/master/allocationState.ts'
import {
  formatResourceShare,
  RESOURCE_LABELS,
  type Resources,
  resourceAmount,
  resourceKindsOf,
} from '../../../protocols/mesos/resources.ts'
import { getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import { type FrameworkStyle, getActiveFrameworkStyles, getAllFrameworkStyles } from '../model/frameworkStyle.ts'
import { getSharesBeforeAndAfterStep } from '../model/sharesAroundStep.ts'
import { getClusterUsageHistory } from '../model/usage.ts'
import { type MesosFrame, useMesosRun } from '../typedRun.ts'
import { ClusterUsageChart } from './ClusterUsageChart.tsx'
import styles from './FrameworkSharesPane.module.css'
import { FrameworkSwatch } from './FrameworkSwatch.tsx'

/** Shows a table of the frameworks' shares, and charts of the cluster's usage over the steps. */
export function FrameworkSharesPane() {
  const opened = useMesosRun()
  const [showsCharts, setShowsCharts] = useState(false)
  const { recording, length = 0 } = opened ?? {}
  // Recompute only when the recording grows, not on every cursor move.
  const points = useMemo(
    () => (recording === undefined ? [] : getClusterUsageHistory(recording, length)),
    [recording, length],
  )
  // The last frame contains every framework that ever existed.
  const identities = useMemo(() => recording && getAllFrameworkStyles(recording.frame(length)), [recording, length])
  if (opened === undefined || recording === undefined || identities === undefined) return null
  const { frame, cursor } = opened
  const total = totalClusterResources(leadingMasterState(frame))
  const chart = { points, places: recording, length, cursor, identities }
  return (
    <section className={styles.pane} aria-label="Shares">
      <Shares frame={frame} total={total} />
      <Button
        weight="quiet"
        className={styles.toggle}
        aria-expanded={showsCharts}
        onClick={() => setShowsCharts(!showsCharts)}
      >
        {showsCharts ? 'Hide usage charts' : 'Show usage charts'}
      </Button>
      {showsCharts && (
        <div className={styles.charts}>
          <ClusterUsageChart
            {...chart}
            kind="cpus"
            title={total.cpus === 0 ? 'CPU in use' : `CPU use (% of ${total.cpus})`}
          />
          <ClusterUsageChart
            {...chart}
            kind="mem_gb"
            title={total.mem_gb === 0 ? 'Memory in use' : `Memory (% of ${total.mem_gb} GB)`}
          />
        </div>
      )}
    </section>
  )
}

function Shares({ frame, total }: { frame: MesosFrame; total: Resources }) {
  const master = leadingMasterState(frame)
  const identities = getActiveFrameworkStyles(frame)
  const { now, before } = getSharesBeforeAndAfterStep(master, getDisplayedStepDetails(frame))
  const names = Object.keys(master.frameworks).filter((name) => now.has(name) && identities.has(name))
  const isWeighted = master.allocator === 'drf' && names.some((name) => now.get(name)?.weight !== 1)
  return (
    // The table scrolls if there are many frameworks. It is focusable so that the keyboard can scroll it too.
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <div className={styles.scroll} tabIndex={0} role="region" aria-label="Resource shares of each framework">
      <Table
        className={styles.table}
        alignRight="values"
        titles={[
          'Share',
          ...resourceKindsOf(total).map((kind) => RESOURCE_LABELS[kind]),
          isWeighted ? 'dominant share' : 'dominant',
        ]}
      >
        {names.map((name) => (
          <ShareRow
            key={name}
            ranking={now.get(name) as FrameworkShare}
            before={before.get(name)}
            total={total}
            isWeighted={isWeighted}
            identity={identities.get(name) as FrameworkStyle}
          />
        ))}
        {names.length === 0 && (
          <tr>
            <td className={styles.none} colSpan={resourceKindsOf(total).length + 2}>
              No frameworks have registered.
            </td>
          </tr>
        )}
      </Table>
    </div>
  )
}

interface ShareRowProps {
  ranking: FrameworkShare
  before: FrameworkShare | undefined
  total: Resources
  /** Whether any framework has a weight other than 1. Shares are then divided by weight before they are compared. */
  isWeighted: boolean
  identity: FrameworkStyle
}

function ShareRow({ ranking, before, total, isWeighted, identity }: ShareRowProps) {
  const { framework, allocated, dominant, resource, weight, figure } = ranking
  const share = formatResourceShare(dominant)
  const old = before === undefined ? share : formatResourceShare(before.dominant)
  const kinds = resourceKindsOf(total)
  /** Whether there is space to show the share as a fraction too, as in "4/32 = 13%". */
  const showsFraction = !isWeighted && kinds.length === 2 && kinds.every((kind) => resourceAmount(total, kind) < 1000)
  return (
    <tr data-shares={framework}>
      <th scope="row">
        <FrameworkSwatch style={identity} />
        {framework}
      </th>
      {kinds.map((kind) => (
        <td key={kind}>
          {showsFraction && `${allocated[kind]}/${total[kind]} = `}
          <span className={kind === resource && dominant > 0 ? styles.dominant : ''}>
            {formatResourceShare(shareOfResource(allocated, total, kind))}
          </span>
        </td>
      ))}
      <td>
        {old === share ? <b>{share}</b> : <ValueDiff before={old} after={share} />}
        {weight !== 1 && isWeighted && (
          <>
            {` / weight ${weight} = `}
            <b>{formatResourceShare(figure)}</b>
          </>
        )}
      </td>
    </tr>
  )
}

import { ChevronLeft, ChevronRight, Copy, Download } from 'lucide-react'
import { useMemo, useRef, useState } from 'react'
import { formatExperimentCommand } from '../../../experiments/commandLine.ts'
import { formatExperimentCsv, formatSweepCsv } from '../../../experiments/csv.ts'
import type { Experiment } from '../../../experiments/experiment.ts'
import { showErrorNotice, showInfoNotice } from '../../../store/notices.ts'
import { ChartPanel } from '../../../ui/chart/ChartPanel.tsx'
import type { ChartModel } from '../../../ui/chart/chartModel.ts'
import { formatChartCitations } from '../../../ui/chart/chartModel.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { downloadFile } from '../../../ui/dom/download.ts'
import { useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { usePageBox } from '../../../ui/page/pageBox.ts'
import { createPageNavigationHandlers } from '../../../ui/page/timelineMoves.ts'
import { useTimelineKeyboardShortcuts } from '../../../ui/page/useTimelineKeyboardShortcuts.ts'
import { buildExperimentCharts } from '../model/charts.ts'
import type { ExperimentRunEntry } from '../model/experimentRunsStore.ts'
import { findSweepByIndex } from '../model/experimentRunsStore.ts'
import { ExperimentMetricsTable } from './ExperimentMetricsTable.tsx'
import styles from './ExperimentResultView.module.css'
import type { ExperimentResultsProps } from './ExperimentRunList.tsx'
import { ExperimentRunList } from './ExperimentRunList.tsx'

const CHART_HEIGHT_px = 380
/** A taller chart for a large box. */
const TALL_CHART_HEIGHT_px = 560
/** The height of the caption under a chart that names the sources of its dashed curves. */
const SOURCES_px = 32

/** Shows the result of a run or sweep: its charts, its metrics, a CSV download and the command that reproduces it. */
export function ExperimentResultView(props: ExperimentResultsProps) {
  const { experiment, shown, compared } = props
  const tall = usePageBox(({ width }) => width >= 1680)
  const isFixed = usePageBox((box) => box.isFixed)
  const charts = useMemo(() => buildExperimentCharts(experiment, shown, compared), [experiment, shown, compared])
  // A page that cannot scroll shows one chart at a time.
  const [page, setPage] = useState(0)
  const at = Math.min(page, charts.length - 1)
  const visibleCharts = isFixed ? charts.slice(at, at + 1) : charts
  const chartsBox = useRef<HTMLDivElement>(null)
  const availableHeight = useElementSize(chartsBox)?.height ?? CHART_HEIGHT_px
  const height = isFixed
    ? availableHeight - (visibleCharts.some((chart) => formatChartCitations(chart).length > 0) ? SOURCES_px : 0)
    : tall && charts.length === 1
      ? TALL_CHART_HEIGHT_px
      : CHART_HEIGHT_px
  const result = shown.sweep === undefined ? shown.results[0] : undefined
  const command = formatExperimentCommand(experiment, shown.values, shown.sweep)
  const file = `${experiment.name.replace('/', '-')}-${shown.number}`
  return (
    <section className={styles.outcome} aria-label="Result" data-entry={shown.number}>
      {isFixed && charts.length > 1 && <ChartPager charts={charts} at={at} onTurn={setPage} />}
      {charts.length > 0 && (
        <div ref={chartsBox} className={styles.charts}>
          {visibleCharts.map((chart, i) => (
            <ChartPanel
              key={chart.title}
              chart={chart}
              height={height}
              fileName={charts.length === 1 ? file : `${file}-${i + 1}`}
            />
          ))}
        </div>
      )}
      <div className={styles.more} data-aside>
        <ExperimentRunList {...props} />
        {result?.note && <p className={styles.note}>{result.note}</p>}
        {result && <ExperimentMetricsTable experiment={experiment} result={result} />}
        <div className={styles.files}>
          <Button onClick={() => downloadFile(`${file}.csv`, 'text/csv', csvOf(experiment, shown))}>
            <Download size={16} />
            Download CSV
          </Button>
          <div className={styles.command}>
            <code>{command}</code>
            <Button weight="quiet" aria-label="Copy the command" title="Copy" onClick={() => void copy(command)}>
              <Copy size={16} />
            </Button>
          </div>
        </div>
      </div>
    </section>
  )
}

interface ChartPagerProps {
  charts: readonly ChartModel[]
  at: number
  onTurn: (at: number) => void
}

/** Switches between several charts. The left and right arrow keys show the previous and the next chart. */
function ChartPager({ charts, at, onTurn }: ChartPagerProps) {
  const { back, forward } = createPageNavigationHandlers(charts.length - 1, [], at, onTurn)
  useTimelineKeyboardShortcuts({ back, forward })
  return (
    <div className={styles.turn} role="group" aria-label="Charts">
      <Button aria-label="Previous chart" disabled={back === undefined} onClick={back}>
        <ChevronLeft size={16} />
      </Button>
      <Button aria-label="Next chart" disabled={forward === undefined} onClick={forward}>
        <ChevronRight size={16} />
      </Button>
      <b>{charts[at]?.title}</b> {at + 1} of {charts.length}
    </div>
  )
}

function csvOf(experiment: Experiment, { sweep, results }: ExperimentRunEntry): string {
  const definition = findSweepByIndex(experiment, sweep)
  if (definition !== undefined) return formatSweepCsv(definition, results)
  return results[0] === undefined ? '' : formatExperimentCsv(results[0])
}

async function copy(text: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text)
    showInfoNotice('Command copied', ['Run it in a terminal where Clusterscope is installed.'])
  } catch {
    showErrorNotice('The browser blocked access to the clipboard', ['Select the command and copy it manually.'])
  }
}

import { Download } from 'lucide-react'
import { useState } from 'react'
import { Button } from '../controls/Button.tsx'
import { downloadFile } from '../dom/download.ts'
import styles from './ChartPanel.module.css'
import { ChartTable } from './ChartTable.tsx'
import { type ChartModel, formatChartSources } from './chartModel.ts'
import { exportChartSvg } from './exportChartSvg.tsx'
import { type ChartXAxisSelection, InteractiveChart } from './InteractiveChart.tsx'

interface ChartPanelProps {
  chart: ChartModel
  height: number
  /** The name of the downloaded file, without the extension. */
  fileName: string
  choice?: ChartXAxisSelection
}

/** A chart with its title, its sources, a table view and an SVG download button. */
export function ChartPanel({ chart, height, fileName, choice }: ChartPanelProps) {
  const [asTable, setAsTable] = useState(false)
  const isEmpty = chart.curves.every(({ points }) => points.length === 0)
  return (
    <figure className={styles.figure}>
      <div className={styles.head} data-aside>
        <h2>{chart.title}</h2>
        <label>
          <input type="checkbox" checked={asTable} onChange={(event) => setAsTable(event.target.checked)} />
          Table view
        </label>
        <Button
          weight="quiet"
          aria-label={`Download ${chart.title} as SVG`}
          title="Download as SVG"
          disabled={isEmpty}
          onClick={() => downloadFile(`${fileName}.svg`, 'image/svg+xml', exportChartSvg(chart))}
        >
          <Download size={16} aria-hidden="true" />
          SVG
        </Button>
      </div>
      <div className={styles.body} style={{ height }}>
        {asTable ? <ChartTable chart={chart} /> : <InteractiveChart chart={chart} height={height} choice={choice} />}
      </div>
      <SourceCaption chart={chart} />
    </figure>
  )
}

/** Cites the sources of the dashed reference curves. */
function SourceCaption({ chart }: { chart: ChartModel }) {
  const lines = formatChartSources(chart)
  if (lines.length === 0) return null
  return <figcaption className={styles.sources}>{lines.join(' ')}</figcaption>
}

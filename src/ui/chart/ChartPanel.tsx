import { Download } from 'lucide-react'
import { useState } from 'react'
import { Button } from '../controls/Button.tsx'
import { LabeledCheckbox } from '../controls/LabeledCheckbox.tsx'
import { downloadFile } from '../dom/download.ts'
import styles from './ChartPanel.module.css'
import { ChartTable } from './ChartTable.tsx'
import { type ChartModel, formatChartCitations } from './chartModel.ts'
import { exportChartSvg } from './exportChartSvg.tsx'
import { type ChartXSelection, InteractiveChart } from './InteractiveChart.tsx'

interface ChartPanelProps {
  chart: ChartModel
  height: number
  /** The name of the downloaded file, without the extension. */
  fileName: string
  choice?: ChartXSelection
}

/** A chart with its title, its sources, a table view and an SVG download button. */
export function ChartPanel({ chart, height, fileName, choice }: ChartPanelProps) {
  const [asTable, setAsTable] = useState(false)
  const sources = formatChartCitations(chart)
  const isEmpty = chart.curves.every(({ points }) => points.length === 0)
  return (
    <figure className={styles.figure}>
      <div className={styles.head} data-aside>
        <h2>{chart.title}</h2>
        <LabeledCheckbox label="Table view" checked={asTable} onChange={setAsTable} />
        <Button
          weight="quiet"
          aria-label={`Download ${chart.title} as SVG`}
          title="Download as SVG"
          disabled={isEmpty}
          onClick={() => downloadFile(`${fileName}.svg`, 'image/svg+xml', exportChartSvg(chart))}
        >
          <Download size={16} />
          SVG
        </Button>
      </div>
      <div className={styles.body} style={{ height }}>
        {asTable ? <ChartTable chart={chart} /> : <InteractiveChart chart={chart} height={height} choice={choice} />}
      </div>
      {sources.length > 0 && <figcaption className={styles.sources}>{sources.join(' ')}</figcaption>}
    </figure>
  )
}

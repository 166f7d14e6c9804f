import type { ReactNode } from 'react'
import { databaseWorkloadUrlCodec } from '../../../../page-models/mapreduce/scan/urlState.ts'
import { drawChartThumbnail } from '../../../../ui/chart/drawChartThumbnail.tsx'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { buildAccessTimeChart } from './chart.ts'

export function drawSequentialAccessThumbnail(urlState: string, size: ElementSize): ReactNode {
  return drawChartThumbnail(buildAccessTimeChart(databaseWorkloadUrlCodec.read(urlState)), size)
}

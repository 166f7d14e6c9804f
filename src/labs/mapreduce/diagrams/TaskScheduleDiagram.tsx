import { ticks } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import { firstTextThatFits } from '../../hdfs/components/HdfsBlockIcon.tsx'
import { rowOfRect } from '../layout/evenDivision.ts'
import { findJobOnMaster } from '../model/displayedJob.ts'
import { listWorkerNames } from '../model/jobViewModel.ts'
import { buildTaskSchedule, listFailureDetectionEvents } from '../model/taskSchedule.ts'
import type { MapReduceRun } from '../typedRun.ts'
import styles from './diagram.module.css'
import { DiagramBox, DiagramText } from './diagramParts.tsx'

/** The axis grows in steps of this length, so that similar runs share a scale and the axis does not reveal the end. */
const AXIS_STEP_s = 24

/** Draws each task attempt as a bar in its worker's row. Unlike the timeline, the diagram draws time to scale. */
export function TaskScheduleDiagram({
  opened: { frame, recording },
  size,
}: {
  opened: MapReduceRun
  size: ElementSize
}) {
  const { bars, barrier_s, now_s, isDone } = buildTaskSchedule(frame)
  const events = listFailureDetectionEvents(frame, recording).filter(({ time_s }) => time_s <= now_s)
  const { maps = [], phase } = findJobOnMaster(frame) ?? {}
  const workers = listWorkerNames(frame)
  const isNarrow = size.width < STAGE_PHONE_BREAKPOINT_px
  const [margin, nameWidth, fontSize] = isNarrow ? [12, 84, 13] : [32, 170, Math.max(15, size.width / 90)]
  const area = { x: margin, y: 56, width: size.width - 2 * margin, height: size.height - 96 }
  const axis_s = AXIS_STEP_s * Math.max(1, Math.ceil(now_s / AXIS_STEP_s))
  const xAt = (time_s: number) => margin + nameWidth + 8 + ((area.width - nameWidth - 8) * time_s) / axis_s
  return (
    <g className={styles.diagram} data-diagram="schedule" data-key-object>
      {workers.map((worker, i) => {
        const row = rowOfRect(area, workers.length, workers.length > 6 ? 4 : 12, i)
        const node = frame.state(worker)
        const isSlow = node?.role === 'worker' && node.slow > 1
        const [note, look] = !isNodeUp(frame, worker)
          ? [': down', 'failed' as const]
          : isSlow
            ? [': slow', 'changed' as const]
            : ['']
        const own = bars.filter((bar) => bar.worker === worker)
        const splits = maps.flatMap(({ split }, index) => (split.hosts.includes(worker) ? index : []))
        const stored = `split${splits.length > 1 ? 's' : ''} ${splits.join(', ')}`
        const hasSplitLabel = splits.length > 0 && row.height > 2.7 * fontSize
        const splitLabel = hasSplitLabel && firstTextThatFits([`stores ${stored}`, stored], nameWidth, fontSize)
        const [nameX, middle] = [row.x + nameWidth / 2, row.y + row.height / 2]
        const nameOffset = splitLabel ? 0.55 * fontSize : 0
        return (
          <g key={worker} data-node={worker}>
            <rect className={styles.track} {...row} rx={8} />
            <DiagramBox box={{ ...row, width: nameWidth }} radius={8} look={look ?? 'plain'} />
            <DiagramText x={nameX} y={middle - nameOffset} anchor="middle" size={fontSize} tone="strong">
              {`${isNarrow ? '' : 'Worker '}${worker}${note}`}
            </DiagramText>
            {splitLabel && (
              <DiagramText
                x={nameX}
                y={middle + nameOffset}
                anchor="middle"
                size={Math.max(13, fontSize - 2)}
                tone="faint"
              >
                {splitLabel}
              </DiagramText>
            )}
            {own.map(({ isMap, index, attempt, state, backup, from_s, to_s, slot }, k) => {
              const lane = rowOfRect(row, maxOverItems(own, (bar) => bar.slot) + 1, 2, slot)
              const box = { ...lane, x: xAt(from_s), width: xAt(to_s) - xAt(from_s) }
              const isWasted = state !== 'done' && state !== 'running'
              const suffix = isWasted ? `, ${state}` : backup ? ', backup' : attempt > 0 ? ', again' : ''
              const [long, short] = isMap ? ['Map task', 'Map'] : ['Reducer', 'Red.']
              const labels = [
                `${long} ${index}${suffix}`,
                `${short} ${index}${suffix}`,
                `${short[0]}${index}${suffix}`,
                ...(backup ? ['Backup'] : []),
                `${short[0]}${index}`,
              ]
              const isRunning = state === 'running'
              // A running task has free space after its bar, so it needs no abbreviation.
              const label = firstTextThatFits(isRunning ? labels.slice(0, 1) : labels, box.width - 4, fontSize)
              return (
                <g key={k}>
                  <DiagramBox
                    box={box}
                    radius={4}
                    look={isWasted ? 'failed' : isRunning ? 'current' : isMap ? 'data' : 'strong'}
                    label={label}
                    fontSize={fontSize}
                  />
                  {isRunning && !label && (
                    <DiagramText x={xAt(to_s) + 10} y={box.y + box.height / 2} size={fontSize} tone="current">
                      {labels[0]}
                    </DiagramText>
                  )}
                </g>
              )
            })}
            {events.map(({ kind, worker: source, time_s }, k) => {
              if (source !== worker) return null
              const [x, bottom] = [xAt(time_s), row.y + row.height]
              if (kind === 'heartbeat') return <circle key={k} className={styles.heartbeat} cx={x} cy={bottom} r={4} />
              // The two marks use opposite corners, because they are often close in time.
              const isCrash = kind === 'crash'
              const y = isCrash ? row.y + 0.8 * fontSize : bottom - 0.8 * fontSize
              return (
                <g key={k} className={styles.failure}>
                  <path d={`M${x} ${y - fontSize}v${2 * fontSize}`} />
                  <DiagramText
                    x={x + (isCrash ? -6 : 6)}
                    y={y}
                    anchor={isCrash ? 'end' : 'start'}
                    size={fontSize}
                    tone="failed"
                  >
                    {isCrash ? row.height > 2.7 * fontSize && 'Crash' : 'Detected'}
                  </DiagramText>
                </g>
              )
            })}
          </g>
        )
      })}
      {events.length > 0 && (
        <DiagramText x={margin} y={40} size={fontSize} tone="current">
          ● {isNarrow ? 'Heartbeat' : 'Heartbeat to the master'}
        </DiagramText>
      )}
      {barrier_s !== undefined && (
        <g className={styles.barrier}>
          <path d={`M${xAt(barrier_s)} 32v${area.height + 28}`} />
          <DiagramText x={xAt(barrier_s) - 8} y={40} anchor="end" size={fontSize}>
            Barrier
          </DiagramText>
        </g>
      )}
      {ticks(0, axis_s, 5).map((time_s) => (
        <DiagramText key={time_s} x={xAt(time_s)} y={size.height - 18} anchor="middle" size={fontSize} tone="faint">
          {time_s} s
        </DiagramText>
      ))}
      <path className={styles.now} d={`M${xAt(now_s)} 32v${area.height + 28}`} />
      <DiagramText
        x={xAt(now_s)}
        y={18}
        anchor={now_s > 0.7 * axis_s ? 'end' : 'middle'}
        size={1.2 * fontSize}
        tone="strong"
      >
        {isDone ? 'Job done' : phase === 'failed' ? 'Job failed' : 'Now'}: {now_s.toFixed(1)} s
      </DiagramText>
    </g>
  )
}

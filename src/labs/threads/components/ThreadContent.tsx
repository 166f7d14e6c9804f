import type { ThreadStatus } from '../../../protocols/threads/snapshot.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import type { CenteredBox } from '../layout/threadsLayout.ts'
import { formatThreadLocals, THREAD_PHASE_LABELS } from '../model/threadsViewModel.ts'
import type { ThreadsScene } from '../scene.ts'
import { ThreadsText } from './threadShapes.tsx'

const LINE_HEIGHT = 24

/** The text in a thread's box: its name, status and local variables, and its program if the box has space for it. */
export function ThreadContent({ scene: { plan, picture }, thread }: { scene: ThreadsScene; thread: ThreadStatus }) {
  const { name, phase, state } = thread
  const { code } = picture.survey
  const { width, height } = plan.nodes.get(name) as CenteredBox
  const locals = formatThreadLocals(thread).join('  ')
  if (!plan.hasPrograms) {
    const shortLocals = estimateTextWidth(locals, 14, 'code') > width - 8 ? locals.replaceAll(' = ', '=') : locals
    return (
      <>
        <ThreadsText x={0} y={-18} size={17} tone="strong" text={name} />
        <ThreadsText x={0} y={1.5} text={THREAD_PHASE_LABELS[phase]} />
        <ThreadsText x={0} y={20} size={14} font="code" tone="strong" text={shortLocals} />
      </>
    )
  }
  const [left, right] = [12 - width / 2, width / 2 - 12]
  const yOf = (line: number) => 18 - height / 2 + line * LINE_HEIGHT
  return (
    <>
      <SmallFigureText x={left} y={yOf(0)} size={17} tone="strong" text={`Thread ${name}`} />
      <SmallFigureText x={right} y={yOf(0)} anchor="end" text={THREAD_PHASE_LABELS[phase]} />
      {code.lineIdsOf(name).map((id, i) => (
        <g key={id}>
          {id === state.line && <path d={`M${left} ${yOf(i + 1) - 5}l8 5l-8 5z`} fill="var(--ink)" />}
          <SmallFigureText
            x={left + 14}
            y={yOf(i + 1)}
            size={16}
            font="code"
            tone={id === state.line ? 'strong' : 'plain'}
            text={code.lines.get(id)?.text ?? ''}
          />
        </g>
      ))}
      <SmallFigureText x={right} y={height / 2 - 16} anchor="end" size={17} font="code" tone="key" text={locals} />
    </>
  )
}

import { changeLesson } from './changedRuns.ts'

/**
 * Performs each click at the end of the settled run, as "Build your own" does. A click is an action, a list of
 * simultaneous actions, or a function from the last frame to an action.
 */
export function buildOwnSystem(name: string, clicks: readonly object[]) {
  const edit = (document) => ({ ...document, basedOn: name })
  return clicks.reduce<ReturnType<typeof changeLesson>>(({ scenario, run }, click) => {
    const at_ms = Math.ceil(run.end.now_us / 1000)
    const added = [typeof click === 'function' ? click(run.end) : click].flat().map((action) => ({ ...action, at_ms }))
    const actions = [...scenario.actions.slice(changeLesson(name).scenario.actions.length), ...added]
    return changeLesson(name, { edit, actions })
  }, changeLesson(name))
}

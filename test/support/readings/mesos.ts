import { countWhere, readInvariant } from './context.ts'

/** Returns each task with the agent's record of its latest attempt. */
function listTasks({ end, recording }) {
  const frameworks = end.addresses.filter((node) => end.state(node).role === 'framework')
  return frameworks.flatMap((framework) =>
    Object.entries(end.state(framework).tasks).map(([name, task]: [string, object]) => {
      const known = Object(task)
      const attempts = recording.operationRecords.filter(
        ({ operation: { description: about } }) =>
          about.of === 'task' && about.framework === framework && about.task === name,
      )
      const record = attempts.findLast(({ operation }) => operation.description.attempt === known.attempt)
      const run = known.state === 'waiting' ? undefined : record
      return { ...known, framework, name, attempts, run, hasFinished: run?.operation.result?.state === 'finished' }
    }),
  )
}

const readFinishTime = (tasks) =>
  tasks.length > 0 && tasks.every(({ hasFinished }) => hasFinished)
    ? Math.max(...tasks.map(({ run }) => run.operation.returned_us))
    : 'Not finished'

function listEarlyTasks(context) {
  const ends = context.recording.operationRecords.filter(({ operation }) => operation.result?.state === 'finished')
  const firstEnd = Math.min(...ends.map(({ returnedStep }) => returnedStep))
  return listTasks(context).filter(({ run }) => run?.invokedStep < firstEnd)
}

export const MESOS_READERS = {
  finishTime: (context) => readFinishTime(listTasks(context)),
  task: (context, id) =>
    readFinishTime(listTasks(context).filter(({ framework, name }) => id === `${framework}:${name}`)),
  job: (context, id) =>
    readFinishTime(
      listTasks(context).filter(({ framework, job }) => id === (job ? `${framework}’s ${job}` : framework)),
    ),
  submitted({ scenario, ...context }, action) {
    const { framework, task } = scenario.actions[action]
    return readFinishTime(listTasks(context).filter((one) => one.framework === framework && one.name === task.name))
  },
  started: (context, name) =>
    countWhere(listTasks(context), ({ framework, attempts }) => attempts.length > 0 && (!name || framework === name)),
  startedAtOnce: (context) => listEarlyTasks(context).length,
  shares(context, name) {
    const own = listEarlyTasks(context).filter(({ framework }) => framework === name)
    const sum = (items, kind) => items.reduce((total, item) => total + (item[kind] ?? 0), 0)
    const shares = ['cpus', 'mem_gb', 'gpus', 'net_mbps'].map(
      (kind) => sum(own, kind) / sum(context.config.agents, kind) || 0,
    )
    return `${Math.round(100 * Math.max(...shares))}%`
  },
  relaunched: (context) => countWhere(listTasks(context), ({ attempt }) => attempt > 1),
  remote: (context) =>
    countWhere(
      listTasks(context),
      ({ run, prefers }) => run && prefers.length > 0 && !prefers.includes(run.operation.node),
    ),
  unreported: (context) =>
    countWhere(
      listTasks(context),
      ({ attempts, state }) =>
        state !== 'finished' && attempts.some(({ operation }) => operation.result?.state === 'finished'),
    ),
  stuck(context, _, { reading: { count } }) {
    const unfinished = listTasks(context).filter(
      ({ hasFinished, run }) => !hasFinished && !(run?.returnedStep === Infinity && context.isUp(run.operation.node)),
    )
    return (
      count <= unfinished.length &&
      (count > 0 ||
        context.result.properties.EveryTaskRuns !== 'violated' ||
        unfinished.length === 0 ||
        context.scenario.until_ms !== undefined)
    )
  },
  // The result says "down" for a crashed agent, whether or not the master has noticed.
  deadAgents: ({ result }, _, { reading: { count } }) =>
    count >= countWhere(result.agents, ({ state }) => state === 'lost') &&
    count <= countWhere(result.agents, ({ state }) => state !== 'active'),
  leader: ({ end, isUp }, _, { reading: { text } }) =>
    text === 'None' || (isUp(text) && end.state(text).role === 'master'),
  invariant: readInvariant,
}

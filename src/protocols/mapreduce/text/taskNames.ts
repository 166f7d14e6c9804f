export const mapReduceTaskNoun = (id: string) => (id.startsWith('m') ? 'map task' : 'reducer')

export const mapReduceTaskNumber = (id: string) => String(Number.parseInt(id.slice(1), 10))

/** Names a task in words: "map task 2" for the task id `m2` or the attempt id `m2.1`, and "reducer 0" for `r0`. */
export const formatMapReduceTask = (id: string) => `${mapReduceTaskNoun(id)} ${mapReduceTaskNumber(id)}`

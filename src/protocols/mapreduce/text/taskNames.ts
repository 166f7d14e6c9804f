export const mapReduceTaskNoun = (id: string) => (id.startsWith('m') ? 'map task' : 'reducer')

export const mapReduceTaskNumber = (id: string) => String(Number.parseInt(id.slice(1), 10))

/** The task of a task id or an attempt id: "map task 2" for `m2` and `m2.1`, "reducer 0" for `r0`. */
export const formatMapReduceTask = (id: string) => `${mapReduceTaskNoun(id)} ${mapReduceTaskNumber(id)}`

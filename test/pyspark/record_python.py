"""Runs the programs of python-programs.md in real PySpark, and writes the results to python-recorded.json.

Run it like record.py. It runs only the programs that have changed, in one JVM. Spark's event log gives the jobs, stages
and tasks. It also records the public names of the package and its main classes.
"""

import contextlib
import hashlib
import inspect
import io
import json
import os
import re
import sys
import tempfile
from pathlib import Path

import pyspark
from pyspark import RDD, SparkContext, SparkFiles, TaskContext, __version__

FOLDER = Path(__file__).resolve().parent
RECORDED = FOLDER / 'python-recorded.json'
PAGE = (FOLDER / 'python-programs.md').read_text()
INPUTS = re.findall(r'^```text title="(.*?)"\n(.*?)^```$', PAGE, re.M | re.S)
PROGRAMS = re.findall(r'^## (.*?)\n\n```python(?: args="(.*?)")?\n(.*?)^```$', PAGE, re.M | re.S)
NAMES = {
    kind.__name__: [name for name in dir(kind) if name[0] != '_' or name == '__version__']
    for kind in (pyspark, RDD, SparkContext, SparkFiles, TaskContext)
}
PARAMETERS = {
    f'{kind.__name__}.{name}': [parameter for parameter in inspect.signature(method).parameters if parameter != 'self']
    for kind in (RDD, SparkContext, SparkFiles, TaskContext)
    for name, method in inspect.getmembers(kind, inspect.isroutine)
    if name[0] != '_' or (kind, name) == (SparkContext, '__init__')
}


def configure_spark(events):
    settings = {
        'spark.ui.enabled': 'false',
        'spark.ui.showConsoleProgress': 'false',
        'spark.driver.host': '127.0.0.1',
        'spark.driver.bindAddress': '127.0.0.1',
        'spark.log.level': 'ERROR',
        'spark.eventLog.enabled': 'true',
        'spark.eventLog.compress': 'false',
        'spark.eventLog.rolling.enabled': 'false',
        'spark.eventLog.dir': events,
    }
    options = ' '.join(f'--conf {key}={value}' for key, value in settings.items())
    os.environ.update(
        SPARK_LOCAL_IP='127.0.0.1',
        PYSPARK_PYTHON=sys.executable,
        PYSPARK_SUBMIT_ARGS=f'--master local[3] --name clusterscope {options} pyspark-shell',
    )


def read_jobs(events):
    """Returns, for each job, the numbers of tasks of the stages that ran, in ascending order."""
    (log,) = events.glob('local-*')
    jobs = []
    for event in map(json.loads, log.read_text().splitlines()):
        if event['Event'] == 'SparkListenerJobStart':
            jobs.append([])
        elif event['Event'] == 'SparkListenerStageCompleted':
            jobs[-1].append(event['Stage Info']['Number of Tasks'])
    log.unlink()
    return [sorted(stages) for stages in jobs]


def record(arguments, source, events):
    sys.argv = ['program.py', *arguments.split()]
    names = {'__name__': '__main__'}
    if 'pyspark' not in source:
        names['sc'] = SparkContext()
    with contextlib.redirect_stdout(io.StringIO()) as output:
        exec(source, names)
    if SparkContext._active_spark_context:
        SparkContext._active_spark_context.stop()
    return {'output': output.getvalue(), 'jobs': read_jobs(events)}


def fingerprint_of(*texts):
    return hashlib.sha256('\n'.join(text.strip() for text in texts).encode()).hexdigest()[:16]


if os.environ.get('PYTHONHASHSEED') != '0':
    os.execve(sys.executable, [sys.executable, *sys.argv], {**os.environ, 'PYTHONHASHSEED': '0'})

with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
    events = Path(folder, 'events')
    events.mkdir()
    configure_spark(events)
    for name, text in INPUTS:
        Path(name).parent.mkdir(exist_ok=True)
        Path(name).write_text(text)
    earlier = json.loads(RECORDED.read_text())['programs'] if RECORDED.exists() else {}
    programs = {title: earlier.get(title, {}) for title, _, _ in PROGRAMS}
    for title, arguments, source in PROGRAMS:
        fingerprint = fingerprint_of(source, arguments, *(text for _, text in INPUTS))
        if programs[title].get('fingerprint') != fingerprint:
            programs[title] = {'fingerprint': fingerprint, **record(arguments, source, events)}
        recorded = {'version': __version__, 'names': NAMES, 'parameters': PARAMETERS, 'programs': programs}
        RECORDED.write_text(json.dumps(recorded, ensure_ascii=False) + '\n')

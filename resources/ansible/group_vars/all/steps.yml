---
# Created by DAS Setup. Each export replaces this file. The playbooks build the arguments of node.sh from these variables.

das_bundle: "{{ playbook_dir }}/bundles/{{ inventory_hostname }}.zip"
das_passwords: >-
  {{ das_further_passwords | default({}) | combine({'mysql.password': das_mysql_password | default('', true) | string,
                                                    'svn.password': das_svn_password | default('', true) | string}) }}
das_options: >-
  {{ ['--for-deployment', '--owner', das_user, '--java-home', das_java_home, '--timeout', das_timeout,
      '--java-versions', das_java_versions | map('string') | reject('in', das_old_java) | join(' '),
      '--hosts-file', das_hosts_file if das_manage_hosts | bool else '', das_home] }}
das_service_option: "{{ ['--service'] if das_service | default(false) | bool else [] }}"

# The file exists from the first change until the run has finished. A run that finds it resumes the unfinished one.
das_run_file: "{{ playbook_dir }}/unfinished-run.json"
das_run_options: "{{ das_options + ['--run', das_run.id, '--deployment', das_run.deployment] }}"
das_acquire_options: >-
  {{ ['--acquire', '--by', das_run.by, '--seen-backup', das_lines | select('match', 'newest_backup=') | join | regex_replace('^[^=]*=', ''),
      '--take-over', 'any' if das_take_over | default(false) | bool else ''] }}

# These variables describe the node as it was at the beginning of the run.
das_lines: "{{ das_status.output.splitlines() }}"
das_is_missing: "{{ 'installed=no' in das_lines or 'planned_installed=no' in das_lines }}"
das_is_running: "{{ das_status.output is search('^server=.', multiline=true) }}"
das_last_backup: "{{ das_status.output | regex_findall('^backup=(.+)', multiline=true) | last | default('-') }}"
das_last_deployment: "{{ das_status.output | regex_findall('^backup_record=id=(.*)', multiline=true) | last | default('') }}"
das_other_locks: "{{ das_status.output | regex_findall('^lock=(?!' ~ das_run.id ~ ' )[^ ]* (.*)', multiline=true) }}"
das_needs_restart: "{{ das_is_running and das_preview.rc == 1 }}"
das_needs_start: "{{ das_is_resumed or not das_is_running }}"
das_is_current: "{{ das_preview.rc == 0 and not das_needs_start and not das_other_locks and 'prepared=yes' in das_lines }}"

# A node that replaces this one needs its index node ID, so the history of every node records it.
das_index_ids: "{{ das_final_status.output | regex_findall('^index_id=(.+)', multiline=true) }}"
das_records: "{{ ['--record', 'index=' ~ das_id ~ das_tab ~ das_index_ids[0]] if das_index_ids else [] }}"
das_tab: "\t"

#!/usr/bin/env bash
# In Ansible, a play with any_errors_fatal ends for all hosts when a task fails on one of them. If the ignore_errors of that
# task is a template, the other hosts continue, even if the template evaluates to false. A rolling change of a cluster then
# does not stop at the first failed node. A literal `ignore_errors: false` ends the play as documented.
# Seen:
#   ansible-core 2.14.18: plain 0 hosts continued, template 1
#   ansible-core 2.16.14: plain 0 hosts continued, template 1
# Needs: python3 (3.10 or 3.11) with venv.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export ANSIBLE_HOME=$work ANSIBLE_NOCOLOR=1 ANSIBLE_PYTHON_INTERPRETER=/usr/bin/python3

# count_continuing_hosts IGNORE_ERRORS: prints the number of hosts that run the second task.
count_continuing_hosts() {
    cat >play.yml <<END
- hosts: node1,node2
  connection: local
  gather_facts: false
  any_errors_fatal: true
  vars:
    ignores_errors: false
  tasks:
    - ansible.builtin.command: "{{ 'false' if inventory_hostname == 'node1' else 'true' }}"
      ignore_errors: $1
    - ansible.builtin.debug:
        msg: continued
END
    ./venv/bin/ansible-playbook -i node1,node2, play.yml | grep -c '"msg": "continued"' || true
}

for version in 2.14.18 2.16.14; do
    python3 -m venv --clear venv
    ./venv/bin/pip install -q "ansible-core==$version"
    echo "ansible-core $version: plain $(count_continuing_hosts false) hosts continued, template $(count_continuing_hosts '"{{ ignores_errors }}"')"
done | tee seen
test "$(grep -c ': plain 0 hosts continued, template 1$' seen)" = 2
